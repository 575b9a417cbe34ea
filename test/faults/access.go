package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"connectrpc.com/connect"
	"github.com/google/uuid"
	"golang.org/x/sync/errgroup"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/test/client"
)

// accessFaults remove people's access to a note while they watch it.
func accessFaults() []scenario {
	return []scenario{{
		name: "access taken away", row: "a share removed, a person deactivated, a password changed, while sockets are open: last forbidden byte within 1 s of the commit",
		lasts: 20 * time.Second, lastsShort: 5 * time.Second, breaks: nothing, during: takeAccess, holds: writesWentOn,
	}}
}

const (
	// forbiddenAfter is how long a person may receive changes after the response to the request
	// that removed the access.
	forbiddenAfter = time.Second
	// lookOn is how long the person keeps watching after that.
	lookOn = 2 * time.Second

	guests         = "guests"
	guestsPassword = "long enough for every guest"
)

// openWorkspace creates a workspace and returns a client for its owner.
func (r *round) openWorkspace(ctx context.Context, slug string, policy *workspacev1.Policy) (*client.Client, error) {
	const email = "owner@example.com"
	_, err := r.Workspaces().ApplyWorkspace(ctx, connect.NewRequest(&workspacev1.ApplyWorkspaceRequest{
		WorkspaceId: uuid.NewSHA1(uuid.NameSpaceDNS, []byte(slug)).String(), Slug: slug,
		Owner: &workspacev1.Owner{Email: email, Name: "Owner", InitialPassword: guestsPassword}, Policy: policy,
	}))
	if err != nil {
		return nil, err
	}
	owner := client.New(r.WorkspaceURL(slug), nil)
	return owner, owner.Login(ctx, email, guestsPassword)
}

// takeAccess repeatedly ends a share, an account or a session of a person who watches a note that
// keeps changing.
func takeAccess(ctx context.Context, r *round) error {
	owner, err := r.openWorkspace(ctx, guests, nil)
	if err != nil {
		return err
	}
	slowest := map[string]time.Duration{}
	for i := 0; i == 0 || r.shift.Now()-r.broken < r.lasts; i++ {
		for what, take := range map[string]func(*client.Client, client.Note) error{
			"a share": func(guest *client.Client, n client.Note) error { return owner.Unshare(ctx, n.ID, guest.User().ID) },
			"an account": func(guest *client.Client, _ client.Note) error {
				_, err := owner.Do(ctx, http.MethodPost, "/api/v1/users/"+guest.User().ID+"/deactivate", nil, nil, nil)
				return err
			},
			"a session": func(guest *client.Client, _ client.Note) error {
				elsewhere := client.New(guest.Base(), nil)
				if err := elsewhere.Login(ctx, guest.User().Email, guestsPassword); err != nil {
					return err
				}
				_, err := elsewhere.Do(ctx, http.MethodPatch, "/api/v1/me", nil, map[string]string{"currentPassword": guestsPassword, "newPassword": guestsPassword + "!"}, nil)
				return err
			},
		} {
			guest := client.New(owner.Base(), nil)
			if err := guest.Register(ctx, fmt.Sprintf("%s%d@example.com", strings.ReplaceAll(what, " ", ""), time.Now().UnixNano()), "Guest", guestsPassword); err != nil {
				return err
			}
			late, err := forbidden(ctx, owner, guest, take)
			if err != nil {
				return fmt.Errorf("take %s: %w", what, err)
			}
			slowest[what] = max(slowest[what], late)
		}
	}
	for what, late := range slowest {
		r.check(late <= forbiddenAfter*r.leniency(), "last event %v after losing %s", late.Round(time.Millisecond), what)
	}
	return nil
}

// forbidden returns how long after take's response guest still received changes of owner.
func forbidden(ctx context.Context, owner, guest *client.Client, take func(*client.Client, client.Note) error) (late time.Duration, err error) {
	live, err := guest.Watch(ctx, "")
	if err != nil {
		return 0, err
	}
	defer live.Close()
	n, err := owner.Create(ctx, "For a while", "begin")
	if err != nil {
		return 0, err
	}
	if err := owner.Share(ctx, n.ID, guest.User().ID, "viewer"); err != nil {
		return 0, err
	}
	ctx, end := context.WithCancel(ctx)
	defer end()
	var doing errgroup.Group
	doing.Go(func() error { return writeOn(ctx, owner, n) })
	shown := make(chan time.Time, 1) // the time of the last change, once the socket has closed
	first := make(chan struct{})
	doing.Go(func() error {
		defer close(shown)
		var last time.Time
		for {
			f, err := live.Next(ctx)
			if err != nil {
				shown <- last
				return nil // the socket was closed, by the server or by us
			}
			if f.Event != "note.v1.NoteChanged" {
				continue
			}
			if last.IsZero() {
				close(first)
			}
			last = time.Now()
		}
	})
	select {
	case <-first:
	case <-shown:
		return 0, errors.New("the socket ended before anything was shown")
	}
	if err := take(guest, n); err != nil {
		return 0, err
	}
	taken := time.Now()
	wait(ctx, lookOn)
	end()
	last := <-shown
	return max(0, last.Sub(taken)), doing.Wait()
}

// writeOn changes the note until ctx ends.
func writeOn(ctx context.Context, owner *client.Client, n client.Note) error {
	for i := 0; ctx.Err() == nil; i++ {
		changed, err := owner.Change(ctx, n.ID, n.Version, fmt.Sprint("forbidden ", i))
		switch {
		case err == nil:
			n = changed
		case ctx.Err() == nil && client.StatusOf(err) != http.StatusServiceUnavailable: // a 503 is allowed now and then
			return err
		}
		wait(ctx, 20*time.Millisecond)
	}
	return nil
}
