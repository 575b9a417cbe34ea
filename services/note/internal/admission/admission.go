// Package admission decides when a request may begin, so that one person's script neither slows down the others
// nor exhausts the memory. Package pg shares the database connections among the same flows.
//
// It promises:
//   - A person has a limited number of requests of each kind in progress. Further ones wait, and delay nobody else.
//   - While people type, a flow that has kept the service busy runs one request at a time.
//   - Work on large texts takes turns at a part of the memory.
//
// Typing, opening notes, large texts, uploads, downloads and exports each have their own limit. Visitors download at
// most 4 pieces of 256 kB at a time. Of 16 database connections, ordinary requests and jobs use up to 8, one person
// up to 4, and opening notes up to 6. Work on 32 kB of text or more reserves memory in proportion to its size, out of
// two fifths of GOMEMLIMIT and at most 512 MiB. A request waits for two thirds of its timeout; exports and members'
// downloads have none. A slow client holds neither a connection nor a reservation.
package admission

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"noteworks.dev/services/internal/fairqueue"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Kind separates the requests of one person into flows.
type Kind string

// Typing and Opening have reserved database connections.
const (
	Typing   Kind = "typing"
	Opening  Kind = "opening"
	Ordinary Kind = "ordinary"
	// Large is any request that sends a large text.
	Large    Kind = "large"
	Upload   Kind = "upload"
	Download Kind = "download"
	Export   Kind = "export"
	// Piece is one piece of a public file, which the user service sends on to a visitor.
	Piece Kind = "piece"
)

const (
	// flowBytes limits what the requests of one flow hold. Most count as requestBytes, because their response may
	// be the largest note, and a body counts bodyCopies times.
	flowBytes, requestBytes, bodyCopies = 16 * requestBytes, note.MaxBody, 4
	// maxWaiting limits the waiting requests of one flow.
	maxWaiting = 512
	// typingPause is for how long after a keystroke heavy flows stay throttled.
	typingPause = 3 * time.Second
)

// Controller admits the requests of one replica.
type Controller struct {
	db               *postgres.DB
	requests, memory *fairqueue.Queue
	typedAt          atomic.Pointer[time.Time]
	links            linkCache
}

// New returns a controller for the memory limit of the process.
func New(db *postgres.DB) *Controller {
	c := &Controller{db: db, memory: newMemory()}
	c.requests = fairqueue.New(fairqueue.Config{
		Name: "the person's earlier requests", PerFlow: flowBytes, MaxWaiting: maxWaiting, Throttle: c.throttles,
	})
	return c
}

// Admit waits until a request with a body of so many bytes may begin. The returned context has its flow.
// Call done when the response is sent.
func (c *Controller) Admit(
	ctx context.Context, actor note.Actor, kind Kind, body int,
) (_ context.Context, done func(), err error) {
	ctx = fairqueue.WithFlow(ctx, fairqueue.Flow{
		Workspace: string(actor.Workspace), Person: string(actor.Person), Kind: string(kind),
		Interactive: kind == Typing || kind == Opening,
	})
	cost := requestBytes + bodyCopies*body
	switch kind {
	case Upload, Download:
		cost = requestBytes / 4 // one piece
	case Export:
		cost = 2 * requestBytes // and a compressor
	case Piece:
		cost = flowBytes / 4 // it waits for no client, so more at a time would only queue for the CPU
	case Typing, Opening, Ordinary, Large:
	}
	done, err = c.requests.Acquire(ctx, cost)
	return ctx, done, err
}

// RecordKeystroke notes that somebody has saved an edit.
func (c *Controller) RecordKeystroke() { c.typedAt.Store(new(time.Now())) }

// RecordFailure notes why a request of the flow of ctx has failed. Waiting for a lock or a database that is down
// keeps nothing busy, so it must not make the flow heavy: one locked note would delay all others of that person.
func (c *Controller) RecordFailure(ctx context.Context, err error) {
	if pg.IsBlocked(err) || pg.IsUnavailable(err) {
		c.requests.ResetLoad(fairqueue.FlowOf(ctx))
	}
}

// throttles spares keystrokes, which cost less when they share a transaction, and the kinds whose time goes into
// the client's line. Pieces of public files have a small limit of their own.
func (c *Controller) throttles(heavy fairqueue.Flow) bool {
	if slices.Contains([]Kind{Typing, Upload, Download, Export, Piece}, Kind(heavy.Kind)) {
		return false
	}
	last := c.typedAt.Load()
	return last != nil && time.Since(*last) < typingPause
}

// Loads returns the number of requests in progress by workspace, on average over about a minute.
func (c *Controller) Loads() map[string]float64 { return c.requests.Loads() }
