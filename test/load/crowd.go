package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"

	"github.com/google/uuid"
	"golang.org/x/sync/errgroup"

	"noteworks.dev/services/api/site"
	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/world"
)

const slowVisitors, searchers, longPageBytes = 200, 3, 300_000

// besideCrowd measures a long page of the second team, while the first has slow visitors and searchers.
func besideCrowd(
	ctx context.Context, w *world.World, teams []world.Team, search func() error,
) func(*measure.Latencies) error {
	return func(took *measure.Latencies) error {
		crowded, err := publishLongPage(ctx, w, teams[0])
		other, otherErr := publishLongPage(ctx, w, teams[1])
		if err := errors.Join(err, otherErr); err != nil {
			return err
		}
		during, cancel := context.WithCancel(ctx)
		defer cancel()
		for range slowVisitors {
			if err := askWithoutReading(during, w.Addr(), teams[0].Host, crowded); err != nil {
				return err
			}
		}
		var all errgroup.Group
		all.Go(func() error {
			searching := script{atOnce: searchers, step: func(context.Context) error { return search() }}
			_, err := searching.repeat(ctx, timeout)
			return err
		})
		visitor := clientOf(teams[1].Owner).WithToken("")
		all.Go(func() error {
			return repeating(func() error {
				_, err := visitor.Do(ctx, http.MethodGet, other, nil, nil, nil)
				return err
			})(took)
		})
		return all.Wait()
	}
}

func publishLongPage(ctx context.Context, w *world.World, team world.Team) (path string, _ error) {
	owner := clientOf(team.Owner)
	if err := owner.Login(ctx, team.Owner.Email, w.Password); err != nil {
		return "", err
	}
	var body strings.Builder
	for body.Len() < longPageBytes {
		body.WriteString(uuid.NewString() + "\n\n")
	}
	id := uuid.NewString()
	note := object{"id": id, "title": "Long", "body": body.String()}
	if _, err := owner.Do(ctx, http.MethodPost, "/api/v1/notes", nil, note, nil); err != nil {
		return "", err
	}
	_, err := owner.Publish(ctx, id, object{"role": "viewer", "site": "long"})
	return "/s/long/" + site.Page("Long", id), err
}

// askWithoutReading reads the first byte of a response, and keeps the connection until ctx ends.
func askWithoutReading(ctx context.Context, addr, host, path string) error {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { _ = conn.Close() }) // nothing is left to send
	if tcp, is := conn.(*net.TCPConn); is {
		err = tcp.SetReadBuffer(1)
	}
	_, writeErr := fmt.Fprintf(conn, "GET %s HTTP/1.1\r\nHost: %s\r\n\r\n", path, host)
	_, readErr := conn.Read(make([]byte, 1))
	return errors.Join(err, writeErr, readErr)
}
