// Command operator reconciles NoteWorkspaces. Environment variables configure it; package server
// lists them. In the pods of backups, it runs the commands of package cli; in the charts' hooks,
// may-uninstall and create-secrets.
package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"noteworks.dev/operator/server"
	"noteworks.dev/services/noteworks/cli"
)

// Arguments with which the charts' hooks run the program.
const (
	mayUninstall  = "may-uninstall"
	createSecrets = "create-secrets"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if args := os.Args[1:]; cli.IsCommand(args) {
		os.Exit(cli.Run(ctx, args, io.MultiWriter(os.Stdout, terminationLog{}), os.Stderr))
	}
	if len(os.Args) == 2 && slices.Contains([]string{"--version", "-version", "version"}, os.Args[1]) {
		_, _ = fmt.Fprintln(os.Stdout, "operator", cli.Version())
		return
	}
	run := func() error { return server.Main(ctx, os.Environ(), os.Stdout) }
	if len(os.Args) == 2 && os.Args[1] == mayUninstall {
		run = func() error { return server.MayUninstall(ctx) }
	}
	if len(os.Args) == 2 && os.Args[1] == createSecrets {
		run = func() error { return server.CreateSecrets(ctx, os.Getenv, os.Stdout) }
	}
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "operator:", err)
		stop()
		os.Exit(1) //nolint:gocritic // stop has run
	}
}

// terminationLog writes to the file from which Kubernetes takes what a container said at its end.
type terminationLog struct{}

// Write implements io.Writer. Outside a pod, there is no such file.
func (terminationLog) Write(text []byte) (int, error) {
	if f, err := os.OpenFile("/dev/termination-log", os.O_WRONLY|os.O_APPEND, 0); err == nil {
		_, _ = f.Write(text) // standard output has it, too
		_ = f.Close()
	}
	return len(text), nil
}
