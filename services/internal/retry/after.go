package retry

import (
	"net/http"
	"strconv"
	"time"
)

// After reads the header Retry-After, which has seconds or a date. Without it, it returns 0.
func After(h http.Header, now time.Time) time.Duration {
	value := h.Get("Retry-After")
	if date, err := http.ParseTime(value); err == nil {
		return date.Sub(now)
	}
	seconds, _ := strconv.ParseInt(value, 10, 32) // 0 if it is no number, and the limit if it is too large
	return time.Duration(seconds) * time.Second
}
