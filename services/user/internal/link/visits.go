package link

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/background"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

const (
	saveVisitsEvery  = 2 * time.Second
	saveVisitsWithin = 2 * time.Second // at the end
)

// Visits counts the visits of links in memory and saves them every two seconds, from Start to Stop.
// A crash loses the visits since the last time.
type Visits struct {
	*background.Work
	db  *postgres.DB
	log *slog.Logger

	mu    sync.Mutex
	since map[visited]visits
}

type visited struct {
	in tenant.ID
	id ID
}

type visits struct {
	n    int64
	last time.Time
}

// NewVisits returns a counter that has not started.
func NewVisits(db *postgres.DB, log *slog.Logger) *Visits {
	v := &Visits{db: db, log: log, since: map[visited]visits{}}
	v.Work = background.New(v.run)
	return v
}

func (v *Visits) add(in tenant.ID, id ID, at time.Time) { v.count(visited{in, id}, visits{1, at}) }

func (v *Visits) count(link visited, more visits) {
	v.mu.Lock()
	defer v.mu.Unlock()
	had := v.since[link]
	if more.last.Before(had.last) {
		more.last = had.last
	}
	v.since[link] = visits{had.n + more.n, more.last}
}

func (v *Visits) run(ctx context.Context) {
	tick := time.NewTicker(saveVisitsEvery)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			v.save(ctx)
		case <-ctx.Done():
			last, cancel := context.WithTimeout(context.WithoutCancel(ctx), saveVisitsWithin)
			defer cancel()
			v.save(last)
			return
		}
	}
}

// save saves what was counted. What the database does not accept is counted again.
func (v *Visits) save(ctx context.Context) {
	v.mu.Lock()
	all := v.since
	v.since = map[visited]visits{}
	v.mu.Unlock()
	var failed error
	for link, counted := range all {
		if failed == nil {
			failed = v.db.In(pg.DespiteFreeze(ctx), link.in, func(tx *gorm.DB) error {
				return tx.Model(&Link{ID: link.id}).Updates(map[string]any{
					"visits": gorm.Expr("visits + ?", counted.n), "visited_at": gorm.Expr("greatest(visited_at, ?)", counted.last),
				}).Error
			})
		}
		if failed != nil {
			v.count(link, counted)
		}
	}
	if failed != nil {
		v.log.WarnContext(ctx, "visits of public links not saved yet", slog.String("error", failed.Error()))
	}
}
