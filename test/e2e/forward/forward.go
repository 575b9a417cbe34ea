// Package forward makes a Service in a cluster available on this machine. A listener on the
// loopback interface forwards each TCP connection to a pod that is ready, like kube-proxy, so that
// tests can send requests from outside during a rollout.
//
// It promises what a Service does: connections stay with their pod, pods that are not ready get
// connections only if no pod is ready, and a connection that cannot be made is refused.
//
// Imports client-go and proxy. Knows nothing of Noteworks.
package forward

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync/atomic"

	"noteworks.dev/test/proxy"
)

// errNoEndpoint means that the Service has no usable pod.
var errNoEndpoint = errors.New("no pod is ready")

// Target is a port of a pod.
type Target struct {
	Pod  string
	UID  string // the pod that replaces one of a StatefulSet has the same name
	Port int
}

// Dialer opens a connection to a port of a pod.
type Dialer interface {
	Dial(ctx context.Context, to Target) (io.ReadWriteCloser, error)
}

// Source returns the pods that are currently behind the Service.
type Source interface {
	Targets() []Target
}

// Listen forwards connections to a free port of 127.0.0.1 until Close.
func Listen(source Source, dialer Dialer) (*proxy.Proxy, error) {
	var turn atomic.Uint64
	return proxy.Listen(func(ctx context.Context) (proxy.Server, error) {
		targets := source.Targets()
		if len(targets) == 0 {
			return proxy.Server{}, errNoEndpoint
		}
		to := targets[turn.Add(1)%uint64(len(targets))]
		name := fmt.Sprintf("%s port %d", to.Pod, to.Port)
		conn, err := dialer.Dial(ctx, to)
		if err != nil {
			return proxy.Server{}, fmt.Errorf("connect to %s: %w", name, err)
		}
		return proxy.Server{Name: name, Conn: conn}, nil
	})
}
