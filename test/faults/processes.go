package main

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"syscall"
	"time"

	"noteworks.dev/test/client"
	"noteworks.dev/test/faults/crew"
	"noteworks.dev/test/faults/history"
	"noteworks.dev/test/local"
)

// processes are faults of the services themselves.
func processes() []scenario {
	return []scenario{
		{
			name: "services killed at random", row: "a service killed (SIGKILL) between commit and publish; between publish ack and mark",
			quick: true, lasts: 25 * time.Second, lastsShort: 4 * time.Second,
			breaks: nothing, during: killAtRandom, within: 15 * time.Second,
		},
		{
			name: "the relaying note replica killed", row: "two replicas of a service, one killed while relaying",
			quick: true, lasts: 15 * time.Second, lastsShort: 3 * time.Second, breaks: killRelay, heals: startAll, within: 5 * time.Second,
		},
		{
			name: "the relaying note replica hangs", row: "two replicas of a service, one killed while relaying: it hangs, and holds on to what it has",
			lasts: 45 * time.Second, pace: replayable(), breaks: nothing, during: hangRelay, heals: awaken, holds: deadlinesHonoured,
		},
		{
			name: "the user service down", row: "the user service down",
			quick: true, lasts: 4 * time.Minute, lastsShort: 3 * time.Second,
			breaks: func(_ context.Context, r *round) error { r.Process("user").Kill(); return nil },
			during: signInIsUnavailable, heals: startAll, holds: writesWentOn,
		},
		{
			name: "the user service down for long", row: "the user service down, for longer than an access token lives: people who are signed in keep reading and writing",
			own: true, shape: shortTokens, lasts: time.Minute,
			breaks: func(_ context.Context, r *round) error { r.Process("user").Kill(); return nil }, heals: startAll, holds: writesNeverStopped,
		},
		{
			name: "a gateway killed", row: "gateway killed",
			quick: true, lasts: 5 * time.Second, lastsShort: 2 * time.Second,
			breaks: func(_ context.Context, r *round) error { r.Process(r.pick("gateway")).Kill(); return nil },
			heals:  startAll, within: 10 * time.Second,
		},
		{
			name: "a gateway with 2,000 sockets stopped", row: "gateway told to stop with 2,000 sockets",
			lasts: 15 * time.Second, pace: crew.Pace{Notes: 2, Every: time.Second},
			breaks: nothing, during: stopCrowded, heals: startAll, within: 10 * time.Second,
		},
		{
			name: "a gateway with 2,000 sockets killed", row: "gateway killed",
			lasts: 15 * time.Second, pace: crew.Pace{Notes: 2, Every: time.Second},
			breaks: nothing, during: killCrowded, heals: startAll, within: 10 * time.Second,
		},
		{
			name: "every service told to stop", row: "clean shutdown under load",
			lasts: 12 * time.Second, breaks: nothing, during: stopEach,
		},
	}
}

func nothing(context.Context, *round) error { return nil }

// pick returns a random process of a kind.
func (r *round) pick(kind string) string {
	names := r.Names(kind)
	return names[r.random.IntN(len(names))]
}

// killAtRandom kills one service after the other and restarts each at once.
func killAtRandom(ctx context.Context, r *round) error {
	kills := 0
	for end := time.Now().Add(r.lasts); time.Now().Before(end); kills++ {
		wait(ctx, time.Duration(200+r.random.IntN(800))*time.Millisecond)
		p := r.Process(r.pick([]string{"note", "note", "note", "user", "gateway"}[r.random.IntN(5)]))
		p.Kill()
		if err := p.Start(ctx); err != nil {
			return err
		}
	}
	r.check(kills > 0, "%d kills", kills)
	return nil
}

// startAll starts all processes that are not running.
func startAll(ctx context.Context, r *round) error {
	ctx = withTimeout(ctx, time.Minute)
	for _, name := range append(r.Names("nats"), r.Names("")...) {
		if p := r.Process(name); !p.Running() {
			if err := p.Launch(); err != nil {
				return err
			}
		}
	}
	return r.Await(ctx)
}

// relay returns the note replica that is publishing events.
func (r *round) relay(ctx context.Context) (string, error) {
	return r.relayAmong(ctx, r.Names("note"))
}

func (r *round) relayAmong(ctx context.Context, replicas []string) (string, error) {
	for ctx.Err() == nil {
		for _, name := range replicas {
			if v, err := r.metric(ctx, name, "relay_leader"); err == nil && v == 1 {
				return name, nil
			}
		}
		wait(ctx, 50*time.Millisecond)
	}
	return "", fmt.Errorf("nobody relays: %w", ctx.Err())
}

func killRelay(ctx context.Context, r *round) error {
	name, err := r.relay(withTimeout(ctx, 10*time.Second))
	if err != nil {
		return err
	}
	r.Process(name).Kill()
	heir, err := r.relay(withTimeout(ctx, 15*time.Second))
	if err != nil {
		return err
	}
	r.check(heir != name, "the other replica publishes")
	return nil
}

// hangRelay freezes the relaying replica. Its connections and its sessions' locks stay.
func hangRelay(ctx context.Context, r *round) error {
	name, err := r.relay(withTimeout(ctx, 10*time.Second))
	if err != nil {
		return err
	}
	r.Process(name).Signal(syscall.SIGSTOP)
	began := time.Now()
	// Asking the frozen replica would add the timeout of a scrape to the result.
	others := slices.DeleteFunc(r.Names("note"), func(other string) bool { return other == name })
	if _, err := r.relayAmong(withTimeout(ctx, 40*time.Second), others); err != nil {
		return err
	}
	took := time.Since(began)
	r.check(took < 25*time.Second, "the other replica publishes after %v", took.Round(100*time.Millisecond))
	return nil
}

// awaken lets frozen processes continue.
func awaken(ctx context.Context, r *round) error {
	for _, name := range r.Names("") {
		r.Process(name).Signal(syscall.SIGCONT)
	}
	return r.Await(withTimeout(ctx, time.Minute))
}

// signInIsUnavailable tries to sign in during the fault.
func signInIsUnavailable(ctx context.Context, r *round) error {
	tries := 0
	for end := time.Now().Add(r.lasts - time.Second); tries < 3 || time.Now().Before(end); tries++ {
		began := time.Now()
		err := r.crew.SignIn(ctx)
		if client.StatusOf(err) != http.StatusServiceUnavailable {
			return fmt.Errorf("sign-in is answered %w", err)
		}
		if took := time.Since(began); took > 2*time.Second*r.leniency() {
			return fmt.Errorf("sign-in was refused after %v", took)
		}
		wait(ctx, 300*time.Millisecond)
	}
	r.check(true, "%d sign-ins answered 503", tries)
	return nil
}

// writesWentOn checks that writes succeeded during the fault. One in a hundred may need a retry,
// because everything runs on one machine.
func writesWentOn(_ context.Context, r *round) error {
	acknowledged, failed := r.outcomes()
	r.check(acknowledged > 0 && failed*100 <= acknowledged, "%d writes during it, %d failed", acknowledged, failed)
	return nil
}

// shortTokens makes access tokens expire long before the fault ends.
func shortTokens(_ *world, o *local.SpreadOptions) error {
	o.Of["user"] = map[string]string{"ACCESS_TOKEN_LIFE": "15s"}
	return nil
}

// writesNeverStopped is writesWentOn, and also finds writers who had to sign in again, which the
// history does not record.
func writesNeverStopped(ctx context.Context, r *round) error {
	var gap time.Duration
	last := r.broken
	for _, w := range r.writesDuring() {
		if w.Outcome == history.Acknowledged {
			gap, last = max(gap, w.End-last), max(last, w.End)
		}
	}
	gap = max(gap, r.healed-last)
	r.check(gap < 3*time.Second*r.leniency(), "longest pause during it %v", gap.Round(time.Millisecond))
	return writesWentOn(ctx, r)
}

// outcomes counts the writes that began during the fault.
func (r *round) outcomes() (acknowledged, failed int) {
	for _, w := range r.writesDuring() {
		switch w.Outcome {
		case history.Acknowledged:
			acknowledged++
		case history.Unknown:
			failed++
		case history.Refused:
		}
	}
	return acknowledged, failed
}

// sockets is the number of sockets of the crowd.
const sockets = 2000

// crowded opens the sockets and calls happens. It requires that all sockets are back within 10 s,
// not all at once, and missed nothing.
func crowded(ctx context.Context, r *round, happens func(gateway string) error) error {
	crowd := r.shift.Crowd(ctx, sockets)
	defer crowd.Close()
	if err := crowd.Open(withTimeout(ctx, time.Minute)); err != nil {
		return err
	}
	wait(ctx, 2*time.Second)
	began := time.Now()
	if err := happens(r.pick("gateway")); err != nil {
		return err
	}
	lost, all, busiest, err := crowd.Returned(withTimeout(ctx, 30*time.Second), began)
	if err != nil {
		return err
	}
	r.check(all < 10*time.Second, "%d of %d sockets came back within %v", lost, sockets, all.Round(100*time.Millisecond))
	r.check(lost < 100 || busiest < lost/2, "at most %d in 0.1 s", busiest)
	if err := crowd.CaughtUp(withTimeout(ctx, 15*time.Second)); err != nil {
		return err
	}
	r.check(crowd.Gaps() == 0, "missed changes: %d", crowd.Gaps())
	return nil
}

func stopCrowded(ctx context.Context, r *round) error {
	return crowded(ctx, r, func(gateway string) error {
		p := r.Process(gateway)
		p.Signal(syscall.SIGTERM)
		return nil
	})
}

func killCrowded(ctx context.Context, r *round) error {
	return crowded(ctx, r, func(gateway string) error { r.Process(gateway).Kill(); return nil })
}

// stopEach stops and restarts one service after the other, as a rollout does.
func stopEach(ctx context.Context, r *round) error {
	for _, name := range r.Names("") {
		p := r.Process(name)
		if err := p.Stop(); err != nil {
			return fmt.Errorf("%s did not stop cleanly: %w", name, err)
		}
		if err := p.Start(ctx); err != nil {
			return err
		}
	}
	r.check(true, "all exited with 0")
	return nil
}
