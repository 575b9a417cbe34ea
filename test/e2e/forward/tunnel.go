package forward

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/client-go/transport/spdy"
	"k8s.io/streaming/pkg/httpstream"
)

// Tunnels connects to the pods of a namespace through the API server, as `kubectl port-forward`
// does, with one tunnel for each target. Safe for concurrent use.
type Tunnels struct {
	config    *rest.Config
	kube      kubernetes.Interface
	namespace string

	mu       sync.Mutex
	open     map[Target]*tunnel
	requests int
}

// tunnel is the connection to a pod. The first use opens it.
type tunnel struct {
	connection func() (httpstream.Connection, error)
}

// NewTunnels returns tunnels to the pods of a namespace.
func NewTunnels(config *rest.Config, kube kubernetes.Interface, namespace string) *Tunnels {
	return &Tunnels{config: config, kube: kube, namespace: namespace, open: map[Target]*tunnel{}}
}

// Close ends all tunnels.
func (t *Tunnels) Close() {
	t.mu.Lock()
	open := t.open
	t.open = map[Target]*tunnel{}
	t.mu.Unlock()
	for _, one := range open {
		if conn, err := one.connection(); err == nil {
			_ = conn.Close()
		}
	}
}

// Dial connects to a port of a pod. If no program listens there, the stream ends at once and
// Failure returns the reason.
func (t *Tunnels) Dial(_ context.Context, to Target) (io.ReadWriteCloser, error) {
	one, request := t.tunnelTo(to)
	conn, err := one.connection()
	if err != nil {
		t.forget(to, one)
		return nil, err
	}
	s, err := openStream(conn, to.Port, request)
	if err != nil {
		t.forget(to, one)
		_ = conn.Close()
		return nil, err
	}
	return s, nil
}

func (t *Tunnels) tunnelTo(to Target) (one *tunnel, request int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.requests++
	if one = t.open[to]; one == nil {
		one = &tunnel{}
		one.connection = sync.OnceValues(func() (httpstream.Connection, error) {
			conn, err := t.connect(to.Pod)
			if err == nil {
				go func() {
					<-conn.CloseChan()
					t.forget(to, one)
				}()
			}
			return conn, err
		})
		t.open[to] = one
	}
	return one, t.requests
}

func (t *Tunnels) forget(to Target, one *tunnel) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.open[to] == one {
		delete(t.open, to)
	}
}

// connect opens a tunnel over WebSocket. If the API server or a proxy does not support that, it
// uses SPDY.
func (t *Tunnels) connect(pod string) (httpstream.Connection, error) {
	url := t.kube.CoreV1().RESTClient().Post().Namespace(t.namespace).Resource("pods").Name(pod).SubResource("portforward").URL()
	transport, upgrader, err := spdy.RoundTripperFor(t.config)
	if err != nil {
		return nil, err
	}
	old := spdy.NewDialerForStreaming(upgrader, &http.Client{Transport: transport}, http.MethodPost, url)
	current, err := portforward.NewSPDYOverWebsocketDialerForStreaming(url, t.config)
	if err != nil {
		return nil, err
	}
	conn, _, err := portforward.NewFallbackDialerForStreaming(current, old, func(err error) bool {
		return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err)
	}).Dial(portforward.PortForwardProtocolV1Name)
	return conn, err
}

// stream is one connection in a tunnel: a stream for the data, and one for the error.
type stream struct {
	httpstream.Stream
	conn    httpstream.Connection
	trouble httpstream.Stream
	said    chan error
}

func openStream(conn httpstream.Connection, port, request int) (*stream, error) {
	header := http.Header{}
	header.Set(corev1.StreamType, corev1.StreamTypeError)
	header.Set(corev1.PortHeader, strconv.Itoa(port))
	header.Set(corev1.PortForwardRequestIDHeader, strconv.Itoa(request))
	trouble, err := conn.CreateStream(header)
	if err != nil {
		return nil, fmt.Errorf("open the error stream: %w", err)
	}
	_ = trouble.Close() // this side only reads it
	header.Set(corev1.StreamType, corev1.StreamTypeData)
	data, err := conn.CreateStream(header)
	if err != nil {
		conn.RemoveStreams(trouble)
		return nil, fmt.Errorf("open the data stream: %w", err)
	}
	s := &stream{Stream: data, conn: conn, trouble: trouble, said: make(chan error, 1)}
	go s.listen()
	return s, nil
}

func (s *stream) listen() {
	word, err := io.ReadAll(s.trouble)
	if err == nil && len(word) > 0 {
		err = fmt.Errorf("%s", word)
	}
	s.said <- err
	s.conn.RemoveStreams(s.trouble)
}

// Failure waits for the end of the connection. It returns nil if the connection ended normally.
func (s *stream) Failure() error {
	_ = s.Stream.Reset() // unsent data would block the error stream forever
	return <-s.said
}

// Reset ends both directions.
func (s *stream) Reset() error {
	err := s.Stream.Reset()
	s.conn.RemoveStreams(s.Stream)
	return err
}
