package servicetest

import (
	"sync"
	"time"
)

// Clock is a clock that tests can move.
type Clock struct {
	base func() time.Time

	mu    sync.Mutex
	moved time.Duration
}

// NewClock returns a clock that runs in real time.
func NewClock() *Clock { return &Clock{base: time.Now} }

// StoppedClock returns a clock whose time changes only by Move.
func StoppedClock() *Clock {
	at := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	return &Clock{base: func() time.Time { return at }}
}

// Now returns the clock's time.
func (c *Clock) Now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.base().Add(c.moved)
}

// Move advances the clock by d, or sets it back if d is negative.
func (c *Clock) Move(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.moved += d
}

// Stop lets the time change only by Move from now on. A test of the last second before a limit needs that.
func (c *Clock) Stop() {
	c.mu.Lock()
	defer c.mu.Unlock()
	at := c.base()
	c.base = func() time.Time { return at }
}
