package measure

import (
	"os"
	"strconv"
	"strings"
	"time"
)

// Stolen returns for how long the host of this virtual machine has kept its cores waiting so far, all
// together; zero on systems without /proc.
func Stolen() time.Duration {
	const column = 8 // of the first line
	stat, _ := os.ReadFile("/proc/stat")
	fields := strings.Fields(string(stat))
	if len(fields) <= column {
		return 0
	}
	ticks, _ := strconv.Atoi(fields[column])
	return time.Duration(ticks) * tick
}
