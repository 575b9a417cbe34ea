// Command kubectl-noteworks is `kubectl noteworks`: it inspects and administers Noteworks on a cluster,
// with the caller's kubeconfig.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"noteworks.dev/operator/internal/plugin"
)

func main() {
	log.SetLogger(logr.Discard()) // without a logger, the library prints a warning
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	status := plugin.Run(ctx, os.Args[1:], os.Stdin, os.Stdout, os.Stderr)
	stop()
	os.Exit(status)
}
