package server

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"strconv"
)

// addresses holds the services' listening addresses. Only the gateway's can be outside loopback.
type addresses struct {
	gateway, userHTTP, userRPC, noteHTTP, noteRPC string
}

// listen binds all ports before anything starts, because the services need each other's addresses.
// The services get the open listeners, so no other program can take a port meanwhile.
func (s *Server) listen(context.Context) (err error) {
	s.listeners = map[string]net.Listener{}
	s.onStop("the listeners", func(context.Context) error {
		s.CloseListeners()
		return nil
	})
	a := &s.addresses
	public := cmp.Or(s.options.Listen, net.JoinHostPort("127.0.0.1", strconv.Itoa(s.options.Port)))
	if a.gateway, err = s.bind(public); err != nil {
		return fmt.Errorf("cannot listen on %s; if the port is in use, perhaps by another Noteworks, "+
			"stop it or choose another one (make up PORT=…): %w", public, err)
	}
	for _, private := range []*string{&a.userHTTP, &a.userRPC, &a.noteHTTP, &a.noteRPC} {
		if *private, err = s.bind("127.0.0.1:0"); err != nil {
			return fmt.Errorf("cannot listen on the loopback interface: %w", err)
		}
	}
	return nil
}

func (s *Server) bind(address string) (bound string, err error) {
	l, err := net.Listen("tcp", address)
	if err != nil {
		return "", err
	}
	bound = l.Addr().String()
	s.listeners[bound] = l
	return bound, nil
}

// CloseListeners frees the services' ports. A Launch that starts other programs calls it first.
func (s *Server) CloseListeners() {
	for _, l := range s.listeners {
		_ = l.Close() // a service that has stopped has closed its own
	}
}
