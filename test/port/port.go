// Package port reserves ports for servers that cannot take an open listener, or that tests restart.
//
// Test-only. Imports the standard library.
package port

import (
	"fmt"
	"net"
	"net/netip"
	"strconv"
	"sync"
)

// held keeps the connections from being closed by the garbage collector.
var held sync.Map //nolint:gochecknoglobals // ports belong to the machine

// Reserve returns a port of 127.0.0.1 on which nobody listens. Until this process ends, the system
// gives it to no outgoing connection, and to nobody who asks for any free port.
//
// An accepted connection occupies the port. A server that names the port can still listen on it,
// because servers set SO_REUSEADDR.
func Reserve() (int, error) {
	l, err := net.Listen("tcp", Address(0))
	if err != nil {
		return 0, fmt.Errorf("reserve a port: %w", err)
	}
	defer func() { _ = l.Close() }()
	dialed, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		return 0, fmt.Errorf("reserve a port: %w", err)
	}
	accepted, err := l.Accept()
	if err != nil {
		_ = dialed.Close()
		return 0, fmt.Errorf("reserve a port: %w", err)
	}
	held.Store(accepted, dialed)
	return int(netip.MustParseAddrPort(l.Addr().String()).Port()), nil
}

// ReserveAddress is Reserve for callers that need the whole address.
func ReserveAddress() (string, error) {
	port, err := Reserve()
	return Address(port), err
}

// Address returns the port's address on the loopback interface.
func Address(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }
