package pg_test

import (
	"context"
	"strconv"
	"sync"
	"testing"

	"golang.org/x/sync/errgroup"
	"gorm.io/gorm"

	"noteworks.dev/services/internal/fairqueue"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/telemetry"
)

func TestOrdinaryFlowsLeaveConnectionsToInteractiveAndExemptWork(t *testing.T) {
	t.Parallel()
	w := pgtest.New(t, schema())
	cfg := w.Config
	cfg.MaxConns = 4
	db := w.Open(t, cfg, telemetry.Discard())
	defer db.Close()
	const people = 8
	var all sync.WaitGroup
	running, finish := make(chan struct{}, people), make(chan struct{})
	for person := range people {
		ctx := fairqueue.WithFlow(t.Context(), fairqueue.Flow{Workspace: here, Person: strconv.Itoa(person)})
		all.Go(func() {
			err := db.InWorkspace(ctx, here, func(*gorm.DB) error {
				running <- struct{}{}
				<-finish
				return nil
			})
			if err != nil {
				t.Error(err)
			}
		})
	}
	<-running
	<-running
	interactive := fairqueue.WithFlow(t.Context(), fairqueue.Flow{Workspace: here, Interactive: true})
	for _, ctx := range []context.Context{interactive, t.Context()} {
		if err := db.InWorkspace(ctx, here, nothing); err != nil {
			t.Error(err)
		}
	}
	if more := len(running); more > 0 {
		t.Errorf("ordinary flows have %d of 4 connections", 2+more)
	}
	close(finish)
	all.Wait()
}

func TestNobodyWaitsForATurnWhileTheServerHangs(t *testing.T) {
	t.Parallel()
	ctx := fairqueue.WithFlow(t.Context(), fairqueue.Flow{Workspace: here})
	requireToldOfAHang(t, func(db *pg.DB) error {
		var all errgroup.Group
		for range 20 { // several for each connection of the flow
			all.Go(func() error { return db.InWorkspace(ctx, here, nothing) })
		}
		return all.Wait()
	})
}
