package program

import "golang.org/x/sys/unix"

// runWhenIdle gives threads the policy SCHED_IDLE. Unlike with a nice value, others get their processor
// at once. It also keeps them off the last processor: they would move to each one that falls idle, and
// only an idle one takes over work that waits for another.
//
// Errors are ignored: others then only wait longer.
func runWhenIdle(threads []int) {
	var allowed unix.CPUSet
	_ = unix.SchedGetaffinity(0, &allowed)
	allowed = withoutLast(allowed)
	for _, id := range threads {
		_ = unix.SchedSetAttr(id, &unix.SchedAttr{Policy: unix.SCHED_IDLE, Nice: lowest}, 0)
		_ = unix.SchedSetaffinity(id, &allowed)
	}
}

// withoutLast returns all processors but the last, or the only one.
func withoutLast(all unix.CPUSet) (some unix.CPUSet) {
	if all.Count() < 2 {
		return all
	}
	for cpu := 0; some.Count() < all.Count()-1; cpu++ {
		if all.IsSet(cpu) {
			some.Set(cpu)
		}
	}
	return some
}
