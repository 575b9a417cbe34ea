package httpserver

import (
	"time"

	"noteworks.dev/services/internal/errs"
)

// DataIDHeader tells a service which data the gateway knows the workspace to have; see package dataid.
const DataIDHeader = "Noteworks-Data-Id"

// ErrDataMissing returns the error for a workspace whose data is missing or being recovered.
func ErrDataMissing() *errs.Error {
	const detail = "This workspace is unavailable until its administrator has recovered its data."
	return errs.Unavailable("workspace-unavailable", detail).WithRetryAfter(10 * time.Second)
}
