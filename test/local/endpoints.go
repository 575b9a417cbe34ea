package local

import (
	"context"
	"errors"
	"net"
	"slices"
	"sync"
	"time"

	"noteworks.dev/test/proxy"
)

const (
	// checkInterval is the time between two readiness checks of the replicas.
	checkInterval = 200 * time.Millisecond
	// dialTimeout is the time for connecting to a replica.
	dialTimeout = time.Second
)

// Endpoints imitates a Kubernetes Service: it has one address and forwards each new connection to
// the next ready replica. Open connections stay with their replica.
type Endpoints struct {
	// Addr is the address it listens on.
	Addr string

	proxy    *proxy.Proxy
	stop     context.CancelFunc
	replicas []replica

	mu    sync.Mutex
	ready []string
	next  int
}

type replica struct{ addr, readyz string }

func serveEndpoints(replicas []replica) (*Endpoints, error) {
	e := &Endpoints{replicas: replicas}
	p, err := proxy.Listen(e.dial)
	if err != nil {
		return nil, err
	}
	ctx, stop := context.WithCancel(context.Background())
	e.Addr, e.proxy, e.stop = p.Addr(), p, stop
	go e.check(ctx)
	return e, nil
}

// Replica returns the own address of a replica. The first has the index 0.
func (e *Endpoints) Replica(index int) string { return e.replicas[index].addr }

// check updates the list of ready replicas until ctx ends.
func (e *Endpoints) check(ctx context.Context) {
	for tick := time.NewTicker(checkInterval); ctx.Err() == nil; {
		ready := make([]bool, len(e.replicas))
		var asked sync.WaitGroup
		for i, r := range e.replicas {
			asked.Go(func() { ready[i] = answers(ctx, r.readyz) })
		}
		asked.Wait()
		e.mu.Lock()
		e.ready = e.ready[:0]
		for i, r := range e.replicas {
			if ready[i] {
				e.ready = append(e.ready, r.addr)
			}
		}
		e.mu.Unlock()
		select {
		case <-ctx.Done():
		case <-tick.C:
		}
	}
}

// candidates returns the ready replicas, starting with a different one for each connection.
func (e *Endpoints) candidates() []string {
	e.mu.Lock()
	defer e.mu.Unlock()
	if len(e.ready) == 0 {
		return nil
	}
	e.next = (e.next + 1) % len(e.ready)
	return slices.Concat(e.ready[e.next:], e.ready[:e.next])
}

func (e *Endpoints) dial(ctx context.Context) (proxy.Server, error) {
	for _, addr := range e.candidates() {
		conn, err := (&net.Dialer{Timeout: dialTimeout}).DialContext(ctx, "tcp", addr)
		if err == nil {
			return proxy.Server{Name: addr, Conn: conn}, nil
		}
	}
	return proxy.Server{}, errors.New("no replica is ready")
}

func (e *Endpoints) close() {
	e.stop()
	e.proxy.Close()
}
