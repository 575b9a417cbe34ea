package rpc

import (
	"log/slog"
	"os"
	"sync"
	"time"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/telemetry"
)

// readAgain is how often a token's file is read although it looks unchanged.
const readAgain = time.Minute

// token is the client's credential. If it comes from a file, this is the newest readable value:
// kubelet replaces a projected token well before it expires.
type token struct {
	file string
	log  *slog.Logger

	mu    sync.Mutex
	known config.Secret
	stamp time.Time // the file's modification time
	read  time.Time
}

func (t *token) now() config.Secret {
	if t.file == "" {
		return t.known
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	info, err := os.Stat(t.file)
	if err == nil && info.ModTime().Equal(t.stamp) && time.Since(t.read) < readAgain {
		return t.known
	}
	if err == nil {
		var fresh config.Secret
		if fresh, err = config.ReadFile(t.file); err == nil && fresh != "" {
			t.known, t.stamp, t.read = fresh, info.ModTime(), time.Now()
		}
	}
	if err != nil && time.Since(t.read) >= readAgain { // until then the known token is still valid
		t.read = time.Now()
		t.log.Warn("cannot read the file of the RPC token", telemetry.Err(err))
	}
	return t.known
}
