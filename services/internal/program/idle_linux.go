package program

import "golang.org/x/sys/unix"

// runWhenIdle gives a thread the policy SCHED_IDLE. Unlike with a nice value, its processor counts as
// free, and others get it at once.
func runWhenIdle(thread int) {
	_ = unix.SchedSetAttr(thread, &unix.SchedAttr{Policy: unix.SCHED_IDLE, Nice: lowest}, 0) // without it, others only wait longer
}
