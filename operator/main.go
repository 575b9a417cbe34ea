// Command operator reconciles NoteWorkspaces. Environment variables configure it; package server
// lists them. In the pods of backups, it runs the commands of package cli; in the charts' hooks,
// the packages below hooks.
package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"

	"noteworks.dev/operator/hooks/secrets"
	"noteworks.dev/operator/hooks/smoke"
	"noteworks.dev/operator/hooks/uninstall"
	"noteworks.dev/operator/internal/transfer"
	"noteworks.dev/operator/server"
	"noteworks.dev/services/noteworks/cli"
)

// hooks returns the charts' hooks by their argument.
func hooks() map[string]func(ctx context.Context, getenv func(string) string, out io.Writer) error {
	return map[string]func(context.Context, func(string) string, io.Writer) error{
		"may-uninstall": uninstall.Run, "create-secrets": secrets.Run, "smoke-test": smoke.Run,
	}
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if args := os.Args[1:]; cli.IsCommand(args) {
		os.Exit(runCommand(ctx, args))
	}
	if len(os.Args) == 2 && slices.Contains([]string{"--version", "-version", "version"}, os.Args[1]) {
		_, _ = fmt.Fprintln(os.Stdout, "operator", cli.Version())
		return
	}
	run := func() error { return server.Main(ctx, os.Environ(), os.Stdout) }
	if hook := hooks()[strings.Join(os.Args[1:], " ")]; hook != nil {
		run = func() error { return hook(ctx, os.Getenv, os.Stdout) }
	}
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "operator:", err)
		stop()
		os.Exit(1) //nolint:gocritic // stop has run
	}
}

// runCommand also leaves the command's output as the container's termination message. Outside a pod, there is no
// file for that.
func runCommand(ctx context.Context, args []string) int {
	var output bytes.Buffer
	status := cli.Run(ctx, args, io.MultiWriter(os.Stdout, &output), os.Stderr)
	if f, err := os.OpenFile("/dev/termination-log", os.O_WRONLY, 0); err == nil {
		_, _ = f.WriteString(transfer.TerminationMessage(output.Bytes())) // the operator reports a missing one
		_ = f.Close()
	}
	return status
}
