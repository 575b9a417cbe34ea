package admission

import (
	"context"
	"fmt"
	"runtime/debug"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/fairqueue"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Work says how many bytes of memory each byte of a text needs at worst.
type Work int

// Copying is reading a text and saving or sending it. Parsing covers that, and Merging covers Parsing.
const (
	Copying Work = 8
	Parsing Work = 50
	Merging Work = 75
)

// maxMemory applies to a process without a memory limit.
const maxMemory = 512 << 20

// newMemory leaves three fifths to work without a reservation, and to garbage.
func newMemory() *fairqueue.Queue {
	limit := debug.SetMemoryLimit(-1) // a negative value only reads it
	return fairqueue.New(fairqueue.Config{Name: "memory", Capacity: int(min(limit/5*2, maxMemory))})
}

// Reserve waits for the memory to work on a text of so many bytes; a small text never waits. Call it outside of
// transactions and other reservations, and call release before waiting for the client.
func (c *Controller) Reserve(ctx context.Context, work Work, bytes int) (release func(), err error) {
	if bytes < note.LargeBody {
		return func() {}, nil
	}
	return c.memory.Acquire(ctx, int(work)*bytes)
}

// ReserveForNote is Reserve for a note or a text of so many bytes, whichever is larger.
func (c *Controller) ReserveForNote(
	ctx context.Context, work Work, actor note.Actor, id note.ID, bytes int,
) (release func(), err error) {
	stored, err := postgres.Get(ctx, c.db, actor.Workspace, func(tx *gorm.DB) (size int, err error) {
		err = access.VisibleNote(tx, actor, id).Select("octet_length(body)").Scan(&size).Error
		return size, err
	})
	if err != nil {
		return nil, fmt.Errorf("read the size of note %s: %w", id, err)
	}
	return c.Reserve(ctx, work, max(bytes, stored))
}

// ReserveForCopies is Reserve for holding texts of total bytes, which are parsed one at a time.
func (c *Controller) ReserveForCopies(ctx context.Context, total, largest int) (release func(), err error) {
	if total < note.LargeBody {
		return func() {}, nil
	}
	return c.memory.Acquire(ctx, int(Copying)*total+int(Parsing)*largest)
}
