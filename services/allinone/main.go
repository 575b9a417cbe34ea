// Command allinone runs Noteworks in one process: user, note and gateway with an embedded NATS
// server and a private PostgreSQL. It is the simplest way to try Noteworks, and tests use it. It
// runs the same code as the separate services. The commands of package console administer a running
// instance.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"noteworks.dev/services/allinone/console"
	"noteworks.dev/services/allinone/server"
	"noteworks.dev/services/internal/program"
	userserver "noteworks.dev/services/user/server"
)

// considerate is the nice value of commands that run beside the services.
const considerate = 15

// hashPasswords is the argument with which the program starts itself to hash passwords.
const hashPasswords = "hash-passwords"

func main() {
	if len(os.Args) == 2 && os.Args[1] == hashPasswords {
		userserver.HashPasswords(os.Stdin, os.Stdout)
		return
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if args := os.Args[1:]; console.IsCommand(args) {
		program.GiveWay(considerate)
		os.Exit(console.Run(ctx, args, os.Stdout, os.Stderr))
	}
	go program.ReleaseMemory(ctx)
	go program.PaceCollector(ctx, os.DirFS("/"), os.LookupEnv)
	var hasher []string
	if self, err := os.Executable(); err == nil {
		hasher = []string{self, hashPasswords}
	}
	if err := server.Run(ctx, os.Args[1:], os.LookupEnv, os.Stdout, os.Stderr, hasher...); err != nil {
		fmt.Fprintln(os.Stderr, "noteworks:", err)
		os.Exit(1)
	}
}
