package main

import (
	"context"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"noteworks.dev/test/local"
)

// collectorFaults are faults of the trace collector.
func collectorFaults() []scenario {
	c := &collector{}
	return []scenario{
		{
			name: "the trace collector down, slow, flooded", row: "the trace collector down, slow, flooded", own: true, shape: c.shape,
			lasts: 40 * time.Second, lastsShort: 12 * time.Second, breaks: nothing, during: c.suffers, holds: writesWentOn,
		},
	}
}

// collector is an OTLP trace collector that can fail.
type collector struct {
	behaves atomic.Pointer[http.HandlerFunc]
	served  atomic.Int64
	server  *http.Server
}

// wellPath is where the collector never fails.
const wellPath = "/well"

// shape starts the collector and makes the services trace every request. The spans of note-2 always arrive.
func (c *collector) shape(w *world, o *local.SpreadOptions) error {
	c.behave(takes)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	c.server = &http.Server{ReadHeaderTimeout: time.Minute, Handler: http.HandlerFunc(func(rw http.ResponseWriter, req *http.Request) {
		if strings.HasPrefix(req.URL.Path, wellPath) {
			takes(rw, req)
			return
		}
		c.served.Add(1)
		(*c.behaves.Load())(rw, req)
	})}
	go func() { _ = c.server.Serve(listener) }() // until it is closed
	addr, err := w.links.Via("services to collector", listener.Addr().String())
	if err != nil {
		return err
	}
	o.Settings["OTEL_EXPORTER_OTLP_ENDPOINT"] = "http://" + addr
	o.Settings["TRACES_PER_MINUTE"] = "0"
	o.Of["note-2"] = map[string]string{"OTEL_EXPORTER_OTLP_ENDPOINT": "http://" + listener.Addr().String() + wellPath}
	return nil
}

func (c *collector) behave(as http.HandlerFunc) { c.behaves.Store(&as) }

func takes(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	w.Header().Set("Content-Type", "application/x-protobuf")
}

func tooMany(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	w.Header().Set("Retry-After", "1")
	w.WriteHeader(http.StatusTooManyRequests)
}

// never responds only when the client has given up.
func never(_ http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	<-r.Context().Done()
}

// suffers tries each problem for a part of the time.
func (c *collector) suffers(ctx context.Context, r *round) error {
	defer func() { _ = c.server.Close() }()
	part := r.lasts / 4
	wait(ctx, part)
	before := r.measure(ctx)
	r.check(c.served.Load() > 0, "%d batches of spans before", c.served.Load())
	r.links.Cut(r.links.Match("services to collector"))
	r.must("down", r.compareReplicas(ctx, "down", part))
	if err := r.links.Heal(); err != nil {
		return err
	}
	c.behave(never)
	r.must("slow", r.compareReplicas(ctx, "slow", part))
	c.behave(tooMany)
	r.must("flooded", r.compareReplicas(ctx, "flooded", part))
	grown := r.grown(ctx, before)
	r.check(grown < 48<<20, "memory grew by %.0f MB at most", grown/(1<<20))
	return nil
}

// compareReplicas checks that note-1 responds as quickly as note-2. It asks them in turns, because the speed of
// a shared machine changes by far more than a millisecond from one moment to the next.
func (r *round) compareReplicas(ctx context.Context, problem string, lasts time.Duration) error {
	var delays []time.Duration
	for end := time.Now().Add(lasts); time.Now().Before(end); wait(ctx, 10*time.Millisecond) {
		var took [2]time.Duration
		for _, replica := range r.random.Perm(len(took)) {
			ann := r.crew.Ann.At("http://" + r.Notes.Replica(replica))
			began := time.Now()
			if _, err := ann.Note(ctx, r.shift.Notes[0]); err != nil {
				return err
			}
			took[replica] = time.Since(began)
		}
		delays = append(delays, took[0]-took[1])
	}
	slices.Sort(delays)
	median := delays[len(delays)/2].Round(time.Microsecond)
	r.check(median < time.Millisecond*r.leniency(), "%s: a request takes %v longer", problem, median)
	return nil
}
