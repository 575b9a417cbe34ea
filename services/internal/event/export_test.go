package event

import (
	"time"

	"noteworks.dev/services/internal/preflight"
)

func CheckVersion(version string) preflight.Result { return checkVersion(version) }

// HasWaited makes the bus appear older by d.
func (b *Bus) HasWaited(d time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.began = b.began.Add(-d)
}
