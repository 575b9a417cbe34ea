// Package proxy is the TCP proxy of the tests. Its caller chooses the server of each connection, which
// may be behind a Unix socket or a tunnel. If a connection to a server fails, the client gets a reset.
//
// Test-only. Imports the standard library.
package proxy

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"sync"
)

// keptProblems is how many problems a Proxy records.
const keptProblems = 20

// Server is a connection to a server.
type Server struct {
	// Name appears in problems.
	Name string
	// Conn needs a method `Reset() error` if its Close ends only the sending direction. If it has
	// `Failure() error`, that says after the last byte whether the connection broke.
	Conn io.ReadWriteCloser
}

// Dial connects to a server for one client. ctx ends when the proxy closes.
type Dial func(ctx context.Context) (Server, error)

// To connects to a fixed address.
func To(network, address string) Dial {
	return func(ctx context.Context) (Server, error) {
		conn, err := (&net.Dialer{}).DialContext(ctx, network, address)
		return Server{Name: address, Conn: conn}, err
	}
}

// Proxy forwards the connections to a port of 127.0.0.1.
type Proxy struct {
	listener net.Listener
	dial     Dial
	cancel   context.CancelFunc
	running  sync.WaitGroup
	servers  sync.Map // the Server of each client, until it ends or vanishes

	mu       sync.Mutex
	problems []string
}

// Listen starts a proxy on a free port.
func Listen(dial Dial) (*Proxy, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	p := &Proxy{listener: listener, dial: dial, cancel: cancel}
	p.running.Go(func() { p.accept(ctx) })
	return p, nil
}

// Addr returns the address for clients.
func (p *Proxy) Addr() string { return p.listener.Addr().String() }

// Problems returns why the last failed connections failed.
func (p *Proxy) Problems() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.problems)
}

// Vanish simulates that the server's machine fails, and another one replaces it: the server's sides of
// all connections end, while the clients' sides stay open and silent. New connections work.
func (p *Proxy) Vanish() {
	for client, value := range p.servers.Range {
		p.servers.Delete(client)
		server, _ := value.(Server)
		server.abort()
	}
}

// Close ends the proxy and all its connections.
func (p *Proxy) Close() {
	p.cancel()
	_ = p.listener.Close()
	p.running.Wait()
}

func (p *Proxy) accept(ctx context.Context) {
	for {
		client, err := p.listener.Accept()
		if err != nil {
			return
		}
		p.running.Go(func() {
			if err := p.serve(ctx, client); err != nil {
				p.record(err)
				reset(client)
			}
			_ = client.Close()
		})
	}
}

// serve copies data in both directions until the server ends its side or the connection breaks.
func (p *Proxy) serve(ctx context.Context, client net.Conn) error {
	server, err := p.dial(ctx)
	if err != nil {
		return err
	}
	p.servers.Store(client, server)
	defer context.AfterFunc(ctx, func() {
		_ = client.Close()
		server.abort()
	})()
	p.running.Go(func() {
		_, _ = io.Copy(server.Conn, client) // after an error here, the server's side ends too
		_ = server.Conn.Close()
	})
	_, err = io.Copy(client, server.Conn)
	if conn, ok := server.Conn.(interface{ Failure() error }); ok && err == nil {
		err = conn.Failure()
	}
	server.abort()
	if _, present := p.servers.LoadAndDelete(client); !present {
		<-ctx.Done() // the server has vanished
	}
	if err == nil || errors.Is(err, net.ErrClosed) || errors.Is(ctx.Err(), context.Canceled) {
		return nil
	}
	return fmt.Errorf("connection to %s: %w", server.Name, err)
}

func (p *Proxy) record(err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.problems = append(p.problems, err.Error())
	p.problems = p.problems[max(0, len(p.problems)-keptProblems):]
}

// abort ends both directions.
func (s Server) abort() {
	if conn, ok := s.Conn.(interface{ Reset() error }); ok {
		_ = conn.Reset()
		return
	}
	_ = s.Conn.Close()
}

// reset makes the next Close send a TCP reset, so that the client does not take an incomplete
// response for a complete one.
func reset(conn net.Conn) {
	if tcp, ok := conn.(*net.TCPConn); ok {
		_ = tcp.SetLinger(0)
	}
}
