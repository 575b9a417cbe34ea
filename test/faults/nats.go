package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"noteworks.dev/test/faults/link"
	"noteworks.dev/test/local"
)

// natsFaults are faults of NATS and of the connections to it.
func natsFaults() []scenario {
	return []scenario{
		{
			name: "NATS down", row: "NATS down for 10 min",
			quick: true, lasts: 10 * time.Minute, lastsShort: 4 * time.Second, hushed: true,
			breaks: killNATS, during: degraded, heals: startAll, holds: writesWentOn,
		},
		{
			name: "NATS down at start", row: "NATS down at start", pace: replayable(),
			lasts: 45 * time.Second, breaks: startWithoutNATS, during: degraded, heals: startAll,
		},
		{
			name: "NATS killed, its files truncated", row: "NATS killed and its files truncated",
			lasts: 2 * time.Second, breaks: killNATS, during: truncateFiles, heals: startAll, holds: writesWentOn,
		},
		{
			name: "NATS killed, its files deleted", row: "NATS killed and its files truncated, to nothing",
			lasts: 2 * time.Second, breaks: killNATS, heals: startAll, holds: writesWentOn,
			during: func(_ context.Context, r *round) error { return os.RemoveAll(r.NATSDir("nats-1")) },
		},
		{
			name: "a stream deleted", row: "the stream deleted",
			lasts: time.Second, breaks: deleteStream, holds: writesWentOn, within: time.Minute,
		},
		{
			name: "a stream edited by hand", row: "its configuration changed by hand",
			lasts: 60 * time.Second, breaks: nothing, during: editStream, holds: writesWentOn,
		},
		{
			name: "a consumer edited by hand", row: "its configuration changed by hand: that of the search's consumer, to leave events out",
			lasts: 60 * time.Second, breaks: nothing, during: editConsumer, holds: writesWentOn,
		},
		{
			name: "a consumer paused until the stream is full", row: "people type ten times what the stream holds",
			own: true, needsLoad: true, shape: smallStream, lasts: 60 * time.Second, hushed: true, mayResync: true,
			breaks: pauseSearch, heals: resumeSearch, within: 2 * time.Minute, holds: writesWentOn,
		},
		{
			name: "messages deleted before they are read", needsLoad: true, row: "the stream loses what no gateway has seen yet, by hand",
			lasts: 15 * time.Second, breaks: nothing, during: deleteUnread, heals: healLinks, mayResync: true, holds: writesWentOn,
		},
		{
			name: "NATS refuses the credentials, then takes them", row: "auth error twice, then good credentials", pace: replayable(),
			lasts: 12 * time.Second, breaks: func(_ context.Context, r *round) error { return r.RotateNATS(false) }, during: degraded,
			heals: func(_ context.Context, r *round) error { return r.TellNATSPasswords() }, holds: writesWentOn,
		},
		{
			name: "NATS's credentials rotated on disk", row: "credentials rotated on disk",
			lasts: 5 * time.Second, breaks: func(_ context.Context, r *round) error { return r.RotateNATS(true) }, holds: writesWentOn,
		},
		{
			name: "a consumer slower than the producer", needsLoad: true, row: "a consumer slower than the producer for over 10 min",
			// A minute longer than "NATS down", which runs beside it: their backlogs would share the processors.
			lasts: 11 * time.Minute, lastsShort: 15 * time.Second,
			breaks: func(_ context.Context, r *round) error {
				return r.links.Poison(r.links.Match("note-* to nats-1"), link.Narrow(8))
			},
			during: lagRises, heals: healLinks, within: time.Minute, holds: writesWentOn,
			hushed: true, // the relay never catches up, and gateways hold its backlog back
		},
	}
}

func killNATS(_ context.Context, r *round) error { r.Process("nats-1").Kill(); return nil }

func healLinks(_ context.Context, r *round) error { return r.links.Heal() }

// degraded checks that a metric reports the outage of NATS and that all services stay ready.
func degraded(ctx context.Context, r *round) error {
	for _, name := range r.Names("") {
		if err := r.eventually(withTimeout(ctx, 15*time.Second), name, "nats_connected", func(v float64) bool { return v == 0 }); err != nil {
			return err
		}
	}
	wait(ctx, r.lasts-(r.shift.Now()-r.broken)-500*time.Millisecond)
	for _, name := range r.Names("") {
		ready, err := r.metric(ctx, name, "noteworks_ready")
		if err != nil {
			return err
		}
		if ready != 1 {
			return fmt.Errorf("%s is not ready", name)
		}
	}
	r.check(true, "all services ready, NATS reported as away")
	return nil
}

// startWithoutNATS stops everything and starts only the services. They must become ready and serve
// requests.
func startWithoutNATS(ctx context.Context, r *round) error {
	r.Process("nats-1").Kill()
	for _, name := range r.Names("") {
		if err := r.Process(name).Stop(); err != nil {
			return err
		}
	}
	began := time.Now()
	for _, name := range r.Names("") {
		if err := r.Process(name).Launch(); err != nil {
			return err
		}
	}
	ctx = withTimeout(ctx, time.Minute)
	for _, name := range r.Names("") {
		if err := r.Process(name).Await(ctx); err != nil {
			return err
		}
	}
	r.check(true, "ready after %v", time.Since(began).Round(time.Second))
	return nil
}

// truncateFiles truncates the newest file of each stream at a random position and removes the
// index.
func truncateFiles(_ context.Context, r *round) error {
	newest := map[string]string{}
	err := filepath.WalkDir(r.NATSDir("nats-1"), func(path string, _ fs.DirEntry, err error) error {
		if err == nil && filepath.Ext(path) == ".blk" {
			newest[filepath.Dir(path)] = path // the names are sorted by age
		}
		return err
	})
	if err != nil || len(newest) == 0 {
		return errors.Join(err, fmt.Errorf("%d streams have files", len(newest)))
	}
	for dir, file := range newest {
		info, err := os.Stat(file)
		if err != nil {
			return err
		}
		if err := os.Truncate(file, r.random.Int64N(info.Size()+1)); err != nil {
			return err
		}
		if err := os.Remove(filepath.Join(dir, "index.db")); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// stream is the stream of events about notes.
const stream = "NOTE"

func (r *round) byHand(ctx context.Context, do func(jetstream.JetStream) error) error {
	nc, err := nats.Connect(r.NATSURL(), nats.UserInfo(local.NATSAdmin, r.NATSPassword(local.NATSAdmin)))
	if err != nil {
		return err
	}
	defer nc.Close()
	js, err := jetstream.New(nc)
	if err != nil {
		return err
	}
	return do(js)
}

func deleteStream(ctx context.Context, r *round) error {
	return r.byHand(ctx, func(js jetstream.JetStream) error { return js.DeleteStream(ctx, stream) })
}

func smallStream(_ *world, o *local.SpreadOptions) error {
	o.Settings["NATS_STREAM_MAX_BYTES"] = "1048576"
	return nil
}

func pauseSearch(ctx context.Context, r *round) error {
	return r.byHand(ctx, func(js jetstream.JetStream) error {
		_, err := js.PauseConsumer(ctx, stream, "note-search", time.Now().Add(time.Hour))
		return err
	})
}

func resumeSearch(ctx context.Context, r *round) error {
	return r.byHand(ctx, func(js jetstream.JetStream) error {
		_, err := js.ResumeConsumer(ctx, stream, "note-search")
		return err
	})
}

// editStream changes the stream's configuration, so that it drops and rejects events, and waits
// until it is restored.
func editStream(ctx context.Context, r *round) error {
	return r.byHand(ctx, func(js jetstream.JetStream) error {
		config := func() (jetstream.StreamConfig, error) {
			s, err := js.Stream(ctx, stream)
			if err != nil {
				return jetstream.StreamConfig{}, err
			}
			return s.CachedInfo().Config, nil
		}
		before, err := config()
		if err != nil {
			return err
		}
		edited := before
		edited.MaxMsgs, edited.Discard, edited.MaxMsgSize = 20, jetstream.DiscardOld, 4<<10
		if _, err := js.UpdateStream(ctx, edited); err != nil {
			return err
		}
		return r.corrected(ctx, func() bool {
			now, err := config()
			return err == nil && now.MaxMsgs == before.MaxMsgs && now.Discard == before.Discard && now.MaxMsgSize == before.MaxMsgSize &&
				reflect.DeepEqual(now.Subjects, before.Subjects)
		})
	})
}

// editConsumer changes the search index's consumer, so that it receives no events, and waits until
// it is restored.
func editConsumer(ctx context.Context, r *round) error {
	return r.byHand(ctx, func(js jetstream.JetStream) error {
		c, err := js.Consumer(ctx, stream, "note-search")
		if err != nil {
			return err
		}
		before := c.CachedInfo().Config
		edited := before
		edited.FilterSubject, edited.MaxDeliver = "ws.*.note.v1.NoteOfTomorrow", 1
		if _, err := js.UpdateConsumer(ctx, stream, edited); err != nil {
			return err
		}
		return r.corrected(ctx, func() bool {
			c, err := js.Consumer(ctx, stream, "note-search")
			if err != nil {
				return false
			}
			now := c.CachedInfo().Config
			return now.FilterSubject == before.FilterSubject && now.MaxDeliver == before.MaxDeliver
		})
	})
}

// corrected waits until the changed configuration is restored.
func (r *round) corrected(ctx context.Context, asBefore func() bool) error {
	for began := time.Now(); time.Since(began) < r.lasts; wait(ctx, 200*time.Millisecond) {
		if asBefore() {
			r.check(true, "corrected within %v", time.Since(began).Round(100*time.Millisecond))
			return nil
		}
	}
	return errors.New("the manual change was not reverted")
}

// deleteUnread repeatedly disconnects the gateways, deletes the events they missed, and reconnects
// them, until they have noticed enough gaps. They cannot know the contents, so the browsers must
// read everything again.
func deleteUnread(ctx context.Context, r *round) error {
	const enough, gaps = 4, "noteworks_live_events_gaps_total"
	was, err := r.total(ctx, "gateway", gaps)
	if err != nil {
		return err
	}
	return r.byHand(ctx, func(js jetstream.JetStream) error {
		for began := time.Now(); ; {
			if err := r.loseUnread(ctx, js); err != nil {
				return err
			}
			now, err := r.total(ctx, "gateway", gaps)
			if err != nil {
				return err
			}
			if now-was >= enough {
				r.check(true, "noticed %.0f times", now-was)
				return nil
			}
			if time.Since(began) > time.Minute {
				return fmt.Errorf("%v gaps were noticed within a minute", now-was)
			}
		}
	})
}

// loseUnread does this once, and waits until new events arrive again. The relay refills a stream
// that lost messages, and deleting old events that the gateways have seen causes no gap.
func (r *round) loseUnread(ctx context.Context, js jetstream.JetStream) error {
	const most = 100 // a refill adds thousands of messages, and each deletion is a request
	ways := r.links.Match("gateway-* to nats-1")
	r.links.Cut(ways)
	s, err := js.Stream(ctx, stream)
	if err != nil {
		return err
	}
	from := s.CachedInfo().State.LastSeq + 1
	wait(ctx, 500*time.Millisecond)
	info, err := s.Info(ctx)
	if err != nil {
		return err
	}
	for seq := from; seq <= info.State.LastSeq && seq < from+most; seq++ {
		if err := s.DeleteMsg(ctx, seq); err != nil && !errors.Is(err, jetstream.ErrMsgDeleteUnsuccessful) { // the event may already be deleted
			return err
		}
	}
	if err := r.links.Heal(); err != nil {
		return err
	}
	_, err = r.shift.Steady(ctx, r.shift.Now())
	return err
}

// lagRises checks that metrics report the backlog and that memory does not grow.
func lagRises(ctx context.Context, r *round) error {
	before := r.measure(ctx)
	rises := func(name string) float64 {
		v, _ := r.metric(ctx, name, "inbox_pending") // a service that does not respond has no backlog
		return v
	}
	pending := 0.0
	for end := time.Now().Add(r.lasts); time.Now().Before(end); wait(ctx, time.Second) {
		for _, name := range r.Names("note") {
			behind, _ := r.metric(ctx, name, "outbox_pending") // only the relaying replica has this metric
			pending = max(pending, rises(name), behind)
		}
	}
	r.check(pending > 20, "up to %v events behind, as the metrics report", pending)
	// A gateway's replay buffer fills with or without the fault, and Go's heap takes twice its size.
	for _, name := range r.Names("gateway") {
		buffered, err := r.metric(ctx, name, "noteworks_live_ring_bytes")
		if err != nil {
			return err
		}
		r.check(buffered <= 32<<20, "%s buffers %.0f MB for replays", name, buffered/(1<<20))
		was := before[name]
		was.bytes += 2 * buffered
		before[name] = was
	}
	grown := r.grown(ctx, before)
	r.check(grown < 64<<20, "other memory grew by %.0f MB at most", grown/(1<<20))
	return nil
}

// grown returns the largest growth of a service's memory in bytes.
func (r *round) grown(ctx context.Context, before map[string]size) (most float64) {
	for name, now := range r.measure(ctx) {
		if was, known := before[name]; known && was.pid == now.pid {
			most = max(most, now.bytes-was.bytes)
		}
	}
	return most
}
