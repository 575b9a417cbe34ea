// Command images builds the container images of Noteworks, without Docker and without a base image.
// It writes them as archives or pushes them to a registry. `make images` calls it;
// docs/contribute/development.md describes the images' contents.
//
// A Dockerfile would need a daemon, and ko and buildpacks pull a base image. A static program needs
// only certificates and a user account.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"noteworks.dev/tools/images/internal/image"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := image.Run(ctx, os.Args[1:], os.LookupEnv, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "images:", err)
		os.Exit(1)
	}
}
