// Package version returns the version of the running program. Imports the standard library and the
// module's root.
package version

import (
	"cmp"
	"fmt"
	"runtime"

	noteworks "noteworks.dev"
)

// released replaces the file VERSION in a build with `make VERSION=…`: -ldflags "-X
// noteworks.dev/services/internal/version.released=0.4.1".
var released string //nolint:gochecknoglobals // the linker can set nothing else

// Of returns the version, such as 0.4.0.
func Of() string { return cmp.Or(released, noteworks.Version()) }

// Line returns what program prints for --version.
func Line(program string) string {
	return fmt.Sprintf("%s %s (%s %s/%s)\n", program, Of(), runtime.Version(), runtime.GOOS, runtime.GOARCH)
}
