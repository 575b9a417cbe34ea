package background

import "time"

// Pause returns how long to wait before the next poll: a tenth of the time since the last work, within limits. So a
// program at rest rarely wakes up. It suits polls that only find what no signal has announced.
func Pause(worked time.Time, least, most time.Duration) time.Duration {
	return max(least, min(time.Since(worked)/10, most))
}
