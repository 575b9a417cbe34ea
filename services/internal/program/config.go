package program

import (
	"net"
	"time"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/event"
)

// Config holds the settings that every service has. Embed it.
type Config struct {
	// `/livez`, `/readyz` and `/metrics`; never make it public.
	OpsAddr string `env:"OPS_ADDR" envDefault:":8083" should:"an address such as :8083"`
	// Adds [Go's profiles](performance.md#profiling) to that port. Single binary: yes.
	OpsPprof bool `env:"OPS_PPROF" should:"true or false"`
	NATS     event.Config
	// How long a service still responds after SIGTERM while it sends callers to other replicas.
	ShutdownLinger time.Duration `env:"SHUTDOWN_LINGER" envDefault:"2s"`

	// Listeners are open already, by their address. The service serves on them instead of binding
	// these addresses.
	Listeners map[string]net.Listener `env:"-"`
	// Now is the clock; nil means time.Now. Only tests set it.
	Now func() time.Time `env:"-"`
}

// Check starts the validation of a service's settings with the shutdown settings. grace is the
// maximum duration of a stop; its default depends on the service.
func (c *Config) Check(grace time.Duration) config.Check {
	var check config.Check
	check.FailIf(c.ShutdownLinger < 0, "SHUTDOWN_LINGER", "is negative", "a duration such as 2s")
	check.FailIf(grace <= 0, "SHUTDOWN_GRACE", "is not positive", "a duration above 0, such as 8s")
	check.FailIf(grace > 0 && grace <= c.ShutdownLinger, "SHUTDOWN_GRACE", "is not above SHUTDOWN_LINGER", "a duration such as 15s")
	return check
}
