package program

import (
	"io/fs"
	"runtime/debug"
	"strconv"
	"strings"

	"noteworks.dev/services/internal/config"
)

// Files with the memory limit of a container on Linux: control groups version 2 and version 1.
const (
	memoryMax   = "sys/fs/cgroup/memory.max"
	memoryLimit = "sys/fs/cgroup/memory/memory.limit_in_bytes"
)

// limitMemory sets the garbage collector's memory limit to the container's limit minus a tenth for
// other memory. Go detects the number of processors itself, but not the memory limit. GOMEMLIMIT
// takes precedence. The part of a child is left out, if enough remains. The chart's kit.goMemoryLimit does the same.
func limitMemory(root fs.FS, lookup config.LookupFunc, child int64) {
	const enough = 256 << 20
	if set, ok := lookup("GOMEMLIMIT"); ok && set != "" {
		return
	}
	if limit := ContainerMemory(root); limit > 0 {
		if limit-child >= enough {
			limit -= child
		}
		debug.SetMemoryLimit(limit - limit/10) // memory outside the heap: code, thread stacks, page cache
	}
}

// ContainerMemory returns the container's memory limit in bytes, or 0 without a limit. root is the
// file system.
func ContainerMemory(root fs.FS) int64 {
	for _, file := range []string{memoryMax, memoryLimit} {
		text, err := fs.ReadFile(root, file)
		if err != nil {
			continue
		}
		limit, err := strconv.ParseInt(strings.TrimSpace(string(text)), 10, 64)
		const unlimited = 1 << 60 // version 1 uses a huge number for "no limit", version 2 a word
		if err == nil && limit > 0 && limit < unlimited {
			return limit
		}
	}
	return 0
}
