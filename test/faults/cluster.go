package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"noteworks.dev/test/faults/link"
	"noteworks.dev/test/local"
)

// requestTimeout limits a request that is repeated. While a stream's leader changes, NATS may not answer at all.
const requestTimeout = 5 * time.Second

// clusterFaults are faults of a cluster of three NATS servers.
func clusterFaults() []scenario {
	return []scenario{
		{
			name: "one of three NATS servers killed", row: "NATS killed: one of three servers", own: true,
			pace:  replayable(),
			shape: threeServers, lasts: 20 * time.Second, lastsShort: 5 * time.Second,
			breaks: func(_ context.Context, r *round) error { r.Process(r.pick("nats")).Kill(); return nil },
			heals:  startAll, holds: writesWentOn,
		},
		{
			name: "NATS's leader killed during batches", row: "NATS killed: the stream's leader", own: true,
			needsLoad: true,
			shape:     threeServers, lasts: 15 * time.Second, mayResync: true, within: time.Minute,
			breaks: startBatches, during: killLeader, heals: startAll, holds: clusterIsHealthy,
		},
		{
			name: "NATS restarted in turn during batches", row: "rollout of NATS", own: true, needsLoad: true,
			shape: threeServers, lasts: 5 * time.Second, mayResync: true, within: time.Minute,
			breaks: startBatches, during: restartInTurn, holds: clusterIsHealthy,
		},
		{
			name: "NATS's stream grown during batches", row: "a stream grows from one replica to three", own: true,
			needsLoad: true,
			shape: func(_ *world, o *local.SpreadOptions) error {
				o.NATS = 3
				return nil
			},
			lasts: 10 * time.Second, within: time.Minute,
			breaks: startBatches, during: growStream, holds: clusterIsHealthy,
		},
	}
}

func threeServers(_ *world, o *local.SpreadOptions) error {
	o.NATS = 3
	o.Settings["NATS_STREAM_REPLICAS"] = "3"
	return nil
}

// startBatches delays the acknowledgements, so that several events wait for each, and waits for a batch.
func startBatches(ctx context.Context, r *round) error {
	if err := r.links.Poison(r.links.Match("note-* to nats-*"), link.Latency(100*time.Millisecond)); err != nil {
		return err
	}
	return r.awaitStream(ctx, func(s jetstream.Stream) error {
		last, err := s.GetMsg(withTimeout(ctx, requestTimeout), s.CachedInfo().State.LastSeq)
		if err == nil && last.Header.Get("Nats-Batch-Id") == "" {
			return errors.New("the last event is not part of a batch")
		}
		return err
	})
}

func killLeader(ctx context.Context, r *round) error {
	return r.awaitStream(ctx, func(s jetstream.Stream) error {
		if err := requireReplicas(s); err != nil {
			return err
		}
		r.Process(s.CachedInfo().Cluster.Leader).Kill()
		return nil
	})
}

func restartInTurn(ctx context.Context, r *round) error {
	for _, name := range r.Names("nats") {
		if err := r.Process(name).Stop(); err != nil {
			return err
		}
		if err := r.Process(name).Start(ctx); err != nil {
			return err
		}
		if err := r.awaitStream(ctx, requireReplicas); err != nil {
			return err
		}
	}
	return nil
}

func growStream(ctx context.Context, r *round) error {
	return r.byHand(ctx, func(js jetstream.JetStream) error {
		s, err := js.Stream(ctx, stream)
		if err != nil {
			return err
		}
		config := s.CachedInfo().Config
		config.Replicas = 3
		_, err = js.UpdateStream(ctx, config)
		return err
	})
}

// clusterIsHealthy fails for a replica that has stopped after a write error.
func clusterIsHealthy(ctx context.Context, r *round) error {
	if err := r.awaitStream(ctx, requireReplicas); err != nil {
		return err
	}
	return writesWentOn(ctx, r)
}

func requireReplicas(s jetstream.Stream) error {
	cluster := s.CachedInfo().Cluster
	if cluster == nil || cluster.Leader == "" || len(cluster.Replicas) != 2 {
		return errors.New("the stream has no leader with two replicas")
	}
	for _, replica := range cluster.Replicas {
		if !replica.Current {
			return fmt.Errorf("replica %s is behind", replica.Name)
		}
	}
	return nil
}

// awaitStream repeats do for up to a minute, until it succeeds. Otherwise it returns how often each error came.
func (r *round) awaitStream(ctx context.Context, do func(jetstream.Stream) error) error {
	failures := map[string]int{}
	for began := time.Now(); ; wait(ctx, 100*time.Millisecond) {
		err := r.byHand(ctx, func(js jetstream.JetStream) error {
			s, err := js.Stream(withTimeout(ctx, requestTimeout), stream)
			if err != nil {
				return err
			}
			return do(s)
		})
		if err == nil {
			return nil
		}
		failures[err.Error()]++
		if time.Since(began) > time.Minute {
			return fmt.Errorf("stream %s: %v", stream, failures)
		}
	}
}
