package registry

import (
	"errors"
	"fmt"
	"net"

	"connectrpc.com/connect"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
)

// Kind classifies a failed call by what the caller can do.
type Kind int

// Kinds of failures.
const (
	// Broken: an internal error of the service, or a response that is not the service's.
	Broken Kind = iota
	// Unavailable: no response in time.
	Unavailable
	// Absent: the service's host name does not exist: it is not installed, or has no ready pod.
	Absent
	// NotPermitted: the service rejects the operator's token.
	NotPermitted
	// Invalid: a field is not valid; Field names it.
	Invalid
	// Conflict: the request conflicts with the current state; Code has the reason.
	Conflict
	// NotFound: the workspace does not exist.
	NotFound
)

// Codes of conflicts.
const (
	CodeSlugTaken           = "slug-taken"
	CodeHostTaken           = "host-taken"
	CodeRowSecurityBypassed = "row-security-bypassed"
)

// errorDomain is the domain of the services' error details.
const errorDomain = "noteworks.dev"

// Failure is the error of a call. Detail is a sentence for users.
type Failure struct {
	Kind   Kind
	Code   string
	Field  string
	Detail string
	err    error
}

func (f *Failure) Error() string {
	switch {
	case f.err == nil:
		return f.Detail
	case f.Code != "":
		return fmt.Sprintf("%s: %v", f.Code, f.err)
	}
	return f.err.Error()
}

func (f *Failure) Unwrap() error { return f.err }

func failureOf(err error) *Failure {
	f := &Failure{Kind: kindOf(err), Detail: err.Error(), err: err}
	var c *connect.Error
	if !errors.As(err, &c) {
		return f
	}
	f.Detail = c.Message()
	for _, d := range c.Details() {
		value, bad := d.Value()
		info, ok := value.(*errdetails.ErrorInfo)
		if bad == nil && ok && info.GetDomain() == errorDomain {
			f.Code, f.Field = info.GetReason(), info.GetMetadata()["field"]
		}
	}
	return f
}

func kindOf(err error) Kind {
	var dns *net.DNSError
	if errors.As(err, &dns) && dns.IsNotFound {
		return Absent
	}
	switch connect.CodeOf(err) {
	case connect.CodeUnavailable, connect.CodeDeadlineExceeded, connect.CodeCanceled, connect.CodeResourceExhausted:
		return Unavailable
	case connect.CodeUnauthenticated, connect.CodePermissionDenied:
		return NotPermitted
	case connect.CodeInvalidArgument:
		return Invalid
	case connect.CodeFailedPrecondition, connect.CodeAlreadyExists, connect.CodeAborted:
		return Conflict
	case connect.CodeNotFound:
		return NotFound
	}
	return Broken
}
