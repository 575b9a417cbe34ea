package world

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/google/uuid"
	"github.com/jackc/pgx/v5"

	"noteworks.dev/test/local"
)

// Names of the services' databases.
const (
	users = "users"
	notes = "notes"
)

// Person can call the API: with an id, an e-mail address, a token, and the workspace with its host
// name.
type Person struct{ ID, Email, Token, Workspace, Host string }

// Workspace is a workspace of the stack.
type Workspace struct{ ID, Host string }

// Default returns the workspace that every stack has.
func (w *World) Default(ctx context.Context) (Workspace, error) {
	at := Workspace{Host: w.host}
	err := w.in(ctx, users, func(conn *pgx.Conn) error {
		return conn.QueryRow(ctx, `select workspace_id::text from slugs where slug = 'default'`).Scan(&at.ID)
	})
	return at, err
}

// Members creates n people in the default workspace.
func (w *World) Members(ctx context.Context, n int) ([]Person, error) {
	at, err := w.Default(ctx)
	if err != nil {
		return nil, err
	}
	return w.People(ctx, at, n)
}

// People inserts members into the tables of both services. Signing up would take 28 ms of CPU time
// each, on purpose. They have the password of the stack's owner, and tokens signed with the stack's
// own key that are valid for tokenLife.
func (w *World) People(ctx context.Context, at Workspace, n int) ([]Person, error) {
	return w.peopleOf(ctx, slices.Repeat([]Workspace{at}, n))
}

// peopleOf creates one person for each of the workspaces, like People.
func (w *World) peopleOf(ctx context.Context, spaces []Workspace) ([]Person, error) {
	people := make([]Person, len(spaces))
	var at, ids, emails, names []string
	for i, space := range spaces {
		number, id := w.met.Add(1), uuid.NewString() // a kept stack has the numbers of an earlier run
		p := Person{ID: id, Email: id + "@example.com", Workspace: space.ID, Host: space.Host}
		people[i], at, ids, emails, names = p, append(at, space.ID), append(ids, p.ID), append(emails, p.Email), append(names, fmt.Sprintf("Person %d", number))
	}
	var owner string
	err := w.in(ctx, users, func(conn *pgx.Conn) error {
		_, err := cloning{
			table: "people", like: "t.email = $5", from: "unnest($1::uuid[], $2::uuid[], $3::text[], $4::text[]) as p (workspace, id, email, name)",
			set: map[string]string{
				"workspace_id": "p.workspace", "id": "p.id", "email": "p.email", "name": "p.name", "sort_name": "lower(p.name)", "role": "'member'",
			},
		}.run(ctx, conn, at, ids, emails, names, w.Email)
		if err != nil {
			return err
		}
		if err := conn.QueryRow(ctx, `select id::text from people where email = $1`, w.Email).Scan(&owner); err != nil {
			return err
		}
		return w.sign(ctx, conn, people)
	})
	if err != nil {
		return nil, fmt.Errorf("create people: %w", err)
	}
	err = w.in(ctx, notes, func(conn *pgx.Conn) error {
		if err := appears(ctx, conn, `select exists (select from people where id = $1)`, owner); err != nil {
			return err
		}
		_, err := cloning{
			table: "people", like: "t.id = $4", from: "unnest($1::uuid[], $2::uuid[], $3::text[]) as p (workspace, id, name)",
			set: map[string]string{"workspace_id": "p.workspace", "id": "p.id", "name": "p.name"},
		}.run(ctx, conn, at, ids, names, owner)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("copy people to the note service: %w", err)
	}
	return people, nil
}

// tokenLife is longer than any run.
const tokenLife = 3 * time.Hour

// sign creates tokens as the user service does. Their sessions do not exist, so nobody can end
// them.
func (w *World) sign(ctx context.Context, conn *pgx.Conn, people []Person) error {
	var (
		kid    string
		stored []byte
	)
	err := conn.QueryRow(ctx, `select id, seed from signing_keys where signs_from <= now() order by signs_from desc limit 1`).Scan(&kid, &stored)
	if err != nil {
		return fmt.Errorf("read the signing key: %w", err)
	}
	secret, err := local.SigningKeysSecret(w.dir)
	if err != nil {
		return err
	}
	key, err := local.OpenSigningKey(secret, kid, stored)
	if err != nil {
		return err
	}
	now := time.Now().Add(-time.Second)
	for i := range people {
		t := jwt.NewWithClaims(jwt.SigningMethodEdDSA, jwt.MapClaims{
			"iss": "noteworks", "aud": []string{"noteworks-api"}, "sub": people[i].ID, "wid": people[i].Workspace, "sid": uuid.NewString(), "jti": uuid.NewString(),
			"iat": now.Unix(), "nbf": now.Unix(), "exp": now.Add(tokenLife).Unix(),
		})
		t.Header["kid"] = kid
		if people[i].Token, err = t.SignedString(key); err != nil {
			return err
		}
	}
	return nil
}

// appears waits until a query returns true, at most ten seconds, because events take a moment to
// arrive.
func appears(ctx context.Context, conn *pgx.Conn, question string, args ...any) error {
	return appearsWithin(ctx, conn, 10*time.Second, question, args...)
}

func appearsWithin(ctx context.Context, conn *pgx.Conn, timeout time.Duration, question string, args ...any) error {
	for deadline := time.Now().Add(timeout); ; {
		var yes bool
		if err := conn.QueryRow(ctx, question, args...).Scan(&yes); err != nil || yes {
			return err
		}
		if time.Now().After(deadline) {
			return fmt.Errorf("still false after %v: %s", timeout, question)
		}
		time.Sleep(20 * time.Millisecond)
	}
}
