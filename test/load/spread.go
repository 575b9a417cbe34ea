package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"

	"noteworks.dev/test/client"
	"noteworks.dev/test/faults/link"
	"noteworks.dev/test/local"
)

// newSpread prepares the services as separate processes, with one replica each.
func (s *suite) newSpread(ctx context.Context, o local.SpreadOptions) (_ *local.Spread, stop func(), err error) {
	if o.Dir, err = os.MkdirTemp("", "noteworks-load-"); err != nil {
		return nil, nil, err
	}
	remove := func() { _ = os.RemoveAll(o.Dir) }
	defer func() {
		if err != nil {
			remove()
		}
	}()
	if err := os.Chmod(o.Dir, 0o755); err != nil { // if this runs as root, PostgreSQL runs as another account
		return nil, nil, err
	}
	programs, err := local.BuildPrograms(ctx, filepath.Join(o.Dir, "bin"))
	if err != nil {
		return nil, nil, err
	}
	o.Notes, o.Gateways = 1, 1
	o.Log = func(string) io.Writer { return s.log }
	stack, err := programs.New(o)
	if err != nil {
		return nil, nil, err
	}
	return stack, func() {
		stack.Stop()
		remove()
	}, nil
}

// only puts proxies into the links that match a pattern. Each proxy costs CPU.
func only(links *link.Links, patterns ...string) func(name, upstream string) (string, error) {
	return func(name, upstream string) (string, error) {
		for _, pattern := range patterns {
			if matches, _ := path.Match(pattern, name); matches { // the patterns are valid
				return links.Via(name, upstream)
			}
		}
		return upstream, nil
	}
}

// start starts the processes, and creates the default workspace.
func start(ctx context.Context, stack *local.Spread) error {
	if err := stack.Start(ctx); err != nil {
		return err
	}
	return stack.ApplyWorkspaces()
}

// register signs up the member with this number.
func register(ctx context.Context, stack *local.Spread, number int) (*client.Client, error) {
	member := client.New(stack.URL(), client.Loopback())
	return member, member.Register(ctx, fmt.Sprint(number, "@example.com"), "Typist", "seven quiet lanterns")
}
