package proxy

import (
	"context"
	"io"
	"sync/atomic"
	"time"
)

// Delay is a duration that a test may change while a proxy runs. It begins at zero.
type Delay struct{ nanoseconds atomic.Int64 }

// Set changes the delay from now on.
func (d *Delay) Set(to time.Duration) { d.nanoseconds.Store(int64(to)) }

func (d *Delay) start() <-chan time.Time { return time.After(time.Duration(d.nanoseconds.Load())) }

// Connections delays the start of each connection.
func (d *Delay) Connections(dial Dial) Dial {
	return func(ctx context.Context) (Server, error) {
		select {
		case <-d.start():
			return dial(ctx)
		case <-ctx.Done():
			return Server{}, ctx.Err()
		}
	}
}

// Responses delays each piece that the server sends, without holding up the next.
func (d *Delay) Responses(dial Dial) Dial {
	return func(ctx context.Context) (Server, error) {
		server, err := dial(ctx)
		if err != nil {
			return Server{}, err
		}
		late, to := io.Pipe()
		context.AfterFunc(ctx, func() { _ = late.Close() })
		go d.copy(ctx, to, server.Conn)
		server.Conn = struct {
			io.Reader
			io.WriteCloser
		}{late, server.Conn}
		return server, nil
	}
}

func (d *Delay) copy(ctx context.Context, to io.WriteCloser, from io.Reader) {
	type piece struct {
		due  <-chan time.Time
		data []byte
	}
	pieces := make(chan piece, 1024)
	go func() {
		defer close(pieces)
		for {
			data := make([]byte, 32<<10)
			n, err := from.Read(data)
			if err != nil {
				return
			}
			pieces <- piece{d.start(), data[:n]}
		}
	}()
	for p := range pieces {
		select {
		case <-p.due:
			_, _ = to.Write(p.data) // fails only after the proxy has closed
		case <-ctx.Done():
		}
	}
	_ = to.Close()
}
