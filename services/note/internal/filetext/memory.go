package filetext

import (
	"fmt"
	"math"

	"noteworks.dev/services/note/internal/extract"
)

// usualMemory is what a program without a limit for Go is assumed to need: the single binary with its PostgreSQL.
const usualMemory = 512 << 20

// CheckMemory returns an error if a child does not fit into the container beside this process. The kernel would
// then kill both. container is 0 without a limit, and own is Go's memory limit.
func CheckMemory(container, own int64) error {
	if own == math.MaxInt64 {
		own = usualMemory
	}
	if container == 0 || container-own >= extract.Memory {
		return nil
	}
	return fmt.Errorf("reading a file needs %d MiB beside the %d MiB of the service: raise the memory limit of %d MiB",
		extract.Memory>>20, own>>20, container>>20)
}
