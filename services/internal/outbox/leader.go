package outbox

import (
	"context"
	"errors"
	"fmt"
	"time"

	"noteworks.dev/services/telemetry"
)

// errStopped ends the relay after Stop, when all committed events are published.
var errStopped = errors.New("stopped")

// Start begins to relay, or to stand by while another replica relays. Database and NATS may still
// be down. The relay runs until Stop.
func (o *Outbox) Start(ctx context.Context) error {
	o.life.mu.Lock()
	defer o.life.mu.Unlock()
	if o.life.started {
		return errors.New("outbox: started twice")
	}
	unping, err := o.bus.OnPing(o.cfg.Source, o.pinged)
	if err != nil {
		return fmt.Errorf("outbox: %w", err)
	}
	running, cancel := context.WithCancel(context.WithoutCancel(ctx))
	o.life.started, o.life.cancel, o.life.unping = true, cancel, unping
	o.life.stopping, o.life.done = make(chan struct{}), make(chan struct{})
	go func() {
		defer close(o.life.done)
		o.run(running, o.life.stopping)
	}()
	return nil
}

// Stop publishes the committed events, if NATS is available, and ends the relay. When ctx ends
// first, it returns ctx's error. The next relay publishes the rest.
func (o *Outbox) Stop(ctx context.Context) error {
	o.life.mu.Lock()
	defer o.life.mu.Unlock()
	if !o.life.started {
		return nil
	}
	select {
	case <-o.life.stopping:
	default:
		close(o.life.stopping)
		o.life.unping()
	}
	defer o.life.cancel()
	select {
	case <-o.life.done:
		return nil
	case <-ctx.Done():
		o.life.cancel()
		<-o.life.done
		return fmt.Errorf("outbox: stop: %w", ctx.Err())
	}
}

// run relays until it is stopped, with a new connection after each failure of the database.
func (o *Outbox) run(ctx context.Context, stopping <-chan struct{}) {
	pause, trouble := backoff{}, trouble{}
	for {
		began := time.Now()
		err := o.term(ctx, stopping)
		o.leading.Store(false)
		o.meter.forget()
		if ctx.Err() != nil || errors.Is(err, errStopped) {
			return
		}
		if time.Since(began) > stableAfter {
			trouble.text = ""
		}
		if trouble.isNews(err) {
			o.log.WarnContext(ctx, "relay lost its database connection", telemetry.Err(err))
		}
		if !pause.wait(ctx, stopping, time.Since(began)) {
			return
		}
	}
}

// term is the lifetime of one database connection: first on standby, then as the active relay.
func (o *Outbox) term(ctx context.Context, stopping <-chan struct{}) error {
	connecting, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	j, err := openJournal(connecting, o.db, o.cfg.IdleTimeout)
	if err != nil {
		return err
	}
	defer j.close()
	if err := o.standBy(ctx, stopping, j); err != nil {
		return err
	}
	o.leading.Store(true)
	o.meter.leader.Store(true)
	o.log.InfoContext(ctx, "relaying")
	r := &relay{Outbox: o, journal: j, stopping: stopping}
	return r.lead(ctx)
}

func (o *Outbox) standBy(ctx context.Context, stopping <-chan struct{}, j *journal) error {
	for {
		got, err := j.lead(ctx, o.cfg.Stream)
		if err != nil || got {
			return err
		}
		select {
		case <-time.After(o.cfg.StandbyInterval):
		case <-stopping:
			return errStopped
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}
