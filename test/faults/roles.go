package main

import (
	"context"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"noteworks.dev/test/client"
)

// roleFaults change what the services' roles may do.
func roleFaults() []scenario {
	const reconnect = "select pg_terminate_backend(pid) from pg_stat_activity where usename in ('user_app', 'note_app')"
	return []scenario{
		{
			name: "PostgreSQL read-only", row: "a failover leaves connections on a read-only server",
			lasts: 10 * time.Second, within: 5 * time.Second, holds: refusedSoon,
			breaks: alterRoles("set default_transaction_read_only = on", reconnect),
			heals:  alterRoles("reset default_transaction_read_only"),
		},
		{
			name: "row-level security bypassed", row: "the serving roles bypass row-level security",
			lasts: 10 * time.Second, within: 5 * time.Second,
			breaks: alterRoles("bypassrls", reconnect), during: nothingIsServed, heals: alterRoles("nobypassrls"),
		},
	}
}

// alterRoles returns a step that changes both serving roles, and then runs more statements.
func alterRoles(change string, more ...string) func(context.Context, *round) error {
	statements := append([]string{"alter role user_app " + change, "alter role note_app " + change}, more...)
	return func(ctx context.Context, r *round) error {
		return r.admin(ctx, "notes", func(conn *pgx.Conn) error {
			for _, statement := range statements {
				if _, err := conn.Exec(ctx, statement); err != nil {
					return err
				}
			}
			return nil
		})
	}
}

func nothingIsServed(ctx context.Context, r *round) error {
	wait(ctx, r.lasts/2)
	_, people := r.crew.Eve.Find(ctx, r.crew.Ann.User().Email)
	_, note := r.crew.Eve.Note(ctx, r.shift.Notes[0])
	for _, err := range []error{people, note} {
		status := client.StatusOf(err)
		r.check(status == http.StatusServiceUnavailable, "another workspace's member got %d", status)
	}
	for _, name := range []string{"user", "note-1"} {
		text, err := readiness(ctx, r, name)
		if err != nil {
			return err
		}
		r.check(strings.Contains(text, "_app nobypassrls"), "the readiness of %s has the cure", name)
	}
	return nil
}

// readiness returns the text of a service's /readyz.
func readiness(ctx context.Context, r *round, name string) (string, error) {
	url := strings.TrimSuffix(r.Metrics(name), "/metrics") + "/readyz"
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return "", err
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return "", err
	}
	defer func() { _ = res.Body.Close() }()
	text, err := io.ReadAll(res.Body)
	return string(text), err
}
