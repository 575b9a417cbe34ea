package testenv

import "time"

// LongTimeouts returns the settings with which the services do not take a busy machine for an outage.
func LongTimeouts(timeout time.Duration) map[string]string {
	return map[string]string{
		"DATABASE_ACQUIRE_TIMEOUT": timeout.String(),
		"DATABASE_LOCK_TIMEOUT":    timeout.String(),
		"REQUEST_TIMEOUT":          timeout.String(),
		"USER_RPC_TIMEOUT":         timeout.String(),
		"NOTE_RPC_TIMEOUT":         timeout.String(),
	}
}
