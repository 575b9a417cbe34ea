// Command noteworks runs Noteworks in one process: user, note and gateway with an embedded NATS
// server and a private PostgreSQL. It is the simplest way to try Noteworks, and tests use it. It
// runs the same code as the separate services. The commands of package cli administer a running
// instance, and those of package terminal work with notes.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"noteworks.dev/services/noteworks/root"
	"noteworks.dev/services/noteworks/terminal"
)

func main() {
	endings := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // as it is under nohup
		endings = append(endings, syscall.SIGHUP)
	}
	ctx, stop := signal.NotifyContext(context.Background(), endings...)
	status := root.Run(ctx, os.Args[1:], terminal.Env{In: os.Stdin, Out: os.Stdout, Err: os.Stderr, Getenv: os.Getenv})
	stop()
	os.Exit(status)
}
