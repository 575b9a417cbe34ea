//go:build !linux

package cli

// freeBytes is only known on Linux, where the operator's Jobs run.
func freeBytes(string) (int64, bool) { return 0, false }
