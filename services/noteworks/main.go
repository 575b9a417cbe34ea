// Command noteworks runs Noteworks in one process: user, note and gateway with an embedded NATS
// server and a private PostgreSQL. It is the simplest way to try Noteworks, and tests use it. It
// runs the same code as the separate services. The commands of package cli administer a running
// instance, and those of package terminal work with notes.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"noteworks.dev/services/internal/program"
	"noteworks.dev/services/noteworks/cli"
	"noteworks.dev/services/noteworks/server"
	"noteworks.dev/services/noteworks/terminal"
)

// considerate is the nice value of commands that run beside the services.
const considerate = 15

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if args := os.Args[1:]; terminal.IsCommand(args) {
		os.Exit(terminal.Run(ctx, args, terminal.Env{In: os.Stdin, Out: os.Stdout, Err: os.Stderr, Getenv: os.Getenv}))
	}
	if args := os.Args[1:]; cli.IsCommand(args) {
		program.GiveWay(considerate)
		os.Exit(cli.Run(ctx, args, os.Stdout, os.Stderr))
	}
	go program.ReleaseMemory(ctx)
	if err := server.Run(ctx, os.Args[1:], os.LookupEnv, os.Stdout, os.Stderr); err != nil {
		fmt.Fprintln(os.Stderr, "noteworks:", err)
		os.Exit(1)
	}
}
