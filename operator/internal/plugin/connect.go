package plugin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/client-go/transport/spdy"
	"k8s.io/streaming/pkg/httpstream"

	"noteworks.dev/services/noteworks/cli"
)

const (
	rpcPort = 8082
	// tokenLife is enough for a restore, whose last call begins after the others have ended.
	tokenLife = time.Hour

	asOnCall, asBackup = "oncall", "backup"
)

// connect opens the internal ports of services, with tokens of one of the stack's two accounts. The
// on-call commands go on without a service that is away.
func (p *plugin) connect(ctx context.Context, s *stack, caller string, services ...string) (servers []cli.Server, err error) {
	if s.namespace != p.namespace {
		say(p.errOut, "Using the stack %s.\n", s)
	}
	var away error
	for _, service := range services {
		pod := s.running(service)
		if pod == nil {
			away = errors.Join(away, fmt.Errorf("no pod of %s runs in %s: see `%s status`", service, s, program))
			continue
		}
		server, err := p.reach(ctx, pod, s.account(caller))
		if err != nil {
			return nil, err
		}
		servers = append(servers, server)
	}
	if away != nil && caller == asOnCall && len(servers) > 0 {
		say(p.errOut, "The result is incomplete: %v\n", away)
		return servers, nil
	}
	return servers, away
}

// reach uses an account of the pod's own namespace, so a pod that only has our labels gets no token that
// its creator could not get.
func (c *cluster) reach(ctx context.Context, pod *corev1.Pod, account string) (cli.Server, error) {
	if err := c.need(ctx, pod.Namespace, right{"serviceaccounts", "token", account}, forwarding(pod.Name)); err != nil {
		return cli.Server{}, err
	}
	token, err := c.kube.CoreV1().ServiceAccounts(pod.Namespace).CreateToken(ctx, account, &authenticationv1.TokenRequest{
		Spec: authenticationv1.TokenRequestSpec{Audiences: []string{setting(pod, "RPC_TOKEN_AUDIENCE")}, ExpirationSeconds: new(int64(tokenLife.Seconds()))},
	}, metav1.CreateOptions{})
	if apierrors.IsNotFound(err) {
		return cli.Server{}, fmt.Errorf("the stack is older than this program and needs an upgrade: %w", err)
	} else if err != nil {
		return cli.Server{}, fmt.Errorf("create a token of %s: %w", account, err)
	}
	url, err := c.forward(ctx, pod, rpcPort)
	return cli.Server{URL: url, Token: token.Status.Token}, err
}

// forward returns a local URL that leads to a pod's port until ctx ends.
func (c *cluster) forward(ctx context.Context, pod *corev1.Pod, port int) (string, error) {
	dialer, err := c.dialer(pod)
	if err != nil {
		return "", err
	}
	ready, ended := make(chan struct{}), make(chan error, 1)
	forwarder, err := portforward.NewOnAddressesForStreamingWithContext(ctx, dialer, []string{"127.0.0.1"}, []string{fmt.Sprint(":", port)}, ready, io.Discard, io.Discard)
	if err != nil {
		return "", err
	}
	go func() { ended <- forwarder.ForwardPorts() }()
	select {
	case err := <-ended:
		return "", fmt.Errorf("port-forward to the pod %s: %w", pod.Name, errors.Join(err, ctx.Err()))
	case <-ctx.Done():
		return "", ctx.Err()
	case <-ready:
	}
	ports, err := forwarder.GetPorts()
	if err != nil {
		return "", err
	}
	return fmt.Sprint("http://127.0.0.1:", ports[0].Local), nil
}

// dialer tries a WebSocket, which passes proxies, and then SPDY, as kubectl does.
func (c *cluster) dialer(pod *corev1.Pod) (httpstream.Dialer, error) {
	url := c.kube.CoreV1().RESTClient().Post().Namespace(pod.Namespace).Resource("pods").Name(pod.Name).SubResource("portforward").URL()
	socket, err := portforward.NewSPDYOverWebsocketDialerForStreaming(url, c.config)
	if err != nil {
		return nil, err
	}
	transport, upgrader, err := spdy.RoundTripperFor(c.config)
	if err != nil {
		return nil, err
	}
	plain := spdy.NewDialerForStreaming(upgrader, &http.Client{Transport: transport}, http.MethodPost, url)
	return portforward.NewFallbackDialerForStreaming(socket, plain, func(err error) bool {
		return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err)
	}), nil
}
