//go:build linux

// Command live is process 1 of a container in development. It runs a program. When Tilt copies a
// newer version into the container, live replaces the running one within seconds, without a new
// image or pod.
//
// As in the released image, the file system is read-only and contains no tar. So this command also
// acts as the `tar` that Tilt calls to copy files: it sends the program to process 1, which keeps
// it in memory and starts it from there. A newer web app replaces the gateway's files without a restart.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"
)

const (
	// socket is an abstract socket: it has no file, and only this pod can connect to it.
	socket = "@noteworks-live"
	// grace is how long the old program may take to stop.
	grace = 5 * time.Second
)

func main() {
	code, err := run(os.Args)
	if err != nil {
		fmt.Fprintln(os.Stderr, "live:", err)
	}
	os.Exit(code)
}

func run(args []string) (int, error) {
	switch filepath.Base(args[0]) {
	case "tar":
		return outcome(unpack(os.Stdin, socket, siteFolder))
	case "rm":
		return 0, nil // Tilt deletes files that are missing locally, such as a program during its build
	}
	if len(args) < 2 {
		return 2, fmt.Errorf("the program is missing; usage: live PROGRAM [ARGUMENT]")
	}
	if len(args) > 2 { // a command that ends, such as a migration
		return 1, syscall.Exec(args[1], args[1:], os.Environ())
	}
	if err := serveSite("/"+siteArchive, siteFolder); err != nil {
		return 1, fmt.Errorf("the web app: %w", err)
	}
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, os.Interrupt)
	defer stop()
	return (&runner{program: args[1], socket: socket, out: os.Stdout, grace: grace}).run(ctx)
}

func outcome(err error) (int, error) {
	if err != nil {
		return 1, err
	}
	return 0, nil
}
