package main

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/test/client"
)

// peopleFaults are people who use too much of the shared processor, memory and sockets.
func peopleFaults() []scenario {
	return []scenario{
		{
			name: "a workspace that asks for too much", row: "a workspace that sends more than its policy allows, for long: nobody else notices",
			lasts: 20 * time.Second, breaks: limitNeighbours, during: askTooMuch, holds: writesWentOn,
		},
		{
			name: "requests about the largest notes", own: true, shape: chartLimits, pace: leisurely(),
			row:   "one member sends many allowed requests about the largest notes, of each kind",
			lasts: time.Second, breaks: sendLargest, holds: nobodyElseRefused,
		},
		{
			name: "browsers that do not read", needsLoad: true, row: "a live client that stops reading, forty of them",
			lasts: 40 * time.Second, breaks: nothing, during: readNothing, holds: writesWentOn,
		},
		{
			name: "a page that keeps failing", row: "a page that reports an error after each reload",
			lasts: 15 * time.Second, breaks: nothing, during: reportErrors, holds: writesWentOn,
		},
	}
}

const (
	// neighbours is the slug of a separate workspace with this limit of requests per minute at each
	// gateway.
	neighbours          = "neighbours"
	neighboursPerMinute = 60
	// neighboursAskEvery is the interval of its requests, far above the limit.
	neighboursAskEvery = 100 * time.Millisecond
)

func limitNeighbours(ctx context.Context, r *round) error {
	_, err := r.openWorkspace(ctx, neighbours, &workspacev1.Policy{Limits: &workspacev1.Limits{RequestsPerMinute: neighboursPerMinute}})
	return err
}

// askTooMuch sends more requests than the workspace's limit allows.
func askTooMuch(ctx context.Context, r *round) error {
	somebody := client.New(r.WorkspaceURL(neighbours), nil)
	let, refused, untold := 0, 0, 0
	began := time.Now()
	for tick := time.NewTicker(neighboursAskEvery); time.Since(began) < r.lasts; {
		header, err := somebody.Do(ctx, http.MethodGet, "/api/v1/notes", nil, nil, nil)
		switch client.StatusOf(err) {
		case http.StatusUnauthorized: // without a token, the service rejects the request, not the gateway
			let++
		case http.StatusTooManyRequests:
			refused++
			if header.Get("Retry-After") == "" {
				untold++
			}
		default:
			return fmt.Errorf("a request was answered %w", err)
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	const burst = 30
	most := len(r.Names("gateway")) * (burst + 1 + int(time.Since(began).Minutes()*neighboursPerMinute))
	r.check(let <= most && refused > 0 && untold == 0, "%d of %d requests answered 429 with Retry-After", refused, let+refused)
	return nil
}

const (
	deafSockets = 40
	// deafText is the size in bytes of the text that is written repeatedly to a note which all of
	// them watch. Within seconds, 2 MB wait for each.
	deafText, deafEvery = 60_000, 100 * time.Millisecond
	// cutWithin is how long the gateway may keep a socket that is not read.
	cutWithin = 30 * time.Second
)

// readNothing opens sockets without reading them, while their note changes.
func readNothing(ctx context.Context, r *round) error {
	const cut = "noteworks_live_cut_total"
	before := r.measure(ctx)
	was, err := r.total(ctx, "gateway", cut)
	if err != nil {
		return err
	}
	n, err := r.crew.Ann.Create(ctx, "Long", "long")
	if err != nil {
		return err
	}
	for range deafSockets {
		live, err := r.crew.Ann.WatchWithoutReading(ctx)
		if err != nil {
			return err
		}
		defer live.Close()
	}
	began := time.Now()
	for i := 0; time.Since(began) < cutWithin; i++ {
		changed, err := r.crew.Ann.Change(ctx, n.ID, n.Version, fmt.Sprint(i, strings.Repeat(" long", deafText/len(" long"))))
		switch {
		case err == nil:
			n = changed
		case client.StatusOf(err) != http.StatusServiceUnavailable: // a 503 is allowed now and then
			return err
		}
		if i%10 != 0 {
			wait(ctx, deafEvery)
			continue
		}
		now, err := r.total(ctx, "gateway", cut)
		if err != nil {
			return err
		}
		if now-was >= deafSockets {
			r.check(true, "%d sockets were cut within %v", deafSockets, time.Since(began).Round(100*time.Millisecond))
			grown := r.grown(ctx, before)
			r.check(grown < 64<<20, "memory grew by %.0f MB at most", grown/(1<<20))
			return nil
		}
	}
	return fmt.Errorf("not all of %d sockets that are not read were cut within %v", deafSockets, cutWithin)
}

// reportErrors reports an error of one person's page each second, on a new socket. Only some may count.
func reportErrors(ctx context.Context, r *round) error {
	const faults, burst = "noteworks_page_faults_total", 5
	before, err := r.total(ctx, "gateway", faults)
	if err != nil {
		return err
	}
	began, reported := time.Now(), 0
	for ; time.Since(began) < r.lasts; reported++ {
		r.crew.Ann.Renew(ctx) // as a reload does
		if err := reportError(ctx, r.crew.Ann.Client); err != nil {
			return err
		}
	}
	after, err := r.total(ctx, "gateway", faults)
	if err != nil {
		return err
	}
	counted := int(after - before)
	most := len(r.Names("gateway")) * (burst + int(time.Since(began).Minutes()))
	r.check(counted > 0 && counted <= most, "%d of %d reports were counted", counted, reported)
	return nil
}

func reportError(ctx context.Context, person *client.Client) error {
	page, err := person.WatchAsPage(ctx)
	if err != nil {
		return err
	}
	defer page.Close()
	err = page.ReportFault(ctx, "uncaught-error")
	wait(ctx, time.Second)
	return err
}
