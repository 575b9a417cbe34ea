// Package noteworks holds the version of this source tree.
package noteworks

import (
	_ "embed"
	"strings"
)

//go:embed VERSION
var version string

// Version returns the contents of the file VERSION, such as 0.4.0.
func Version() string { return strings.TrimSpace(version) }
