package server_test

import (
	"context"
	"crypto/ed25519"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect"
	"github.com/golang-jwt/jwt/v5"
	"google.golang.org/protobuf/proto"
	"gorm.io/gorm"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/pg"
	kitrpc "noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
)

// userStandIn simulates the user service's directory and the published keys of tokens. It follows
// the generated contract; the user service's own tests cover its rules.
type userStandIn struct {
	userv1connect.UnimplementedDirectoryServiceHandler
	*httptest.Server
	key ed25519.PrivateKey

	mu     sync.Mutex
	people map[string]*userv1.Person
	groups map[string]*userv1.Group
	asked  int
	wait   func(context.Context)
}

// during sets a function that runs before each answer.
func (u *userStandIn) during(wait func(context.Context)) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.wait = wait
}

func startUser(t testing.TB, clock *servicetest.Clock) *userStandIn {
	t.Helper()
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	callers, err := kitrpc.NewStaticCallers("note=" + noteToken)
	if err != nil {
		t.Fatal(err)
	}
	u := &userStandIn{key: private, people: map[string]*userv1.Person{}, groups: map[string]*userv1.Group{}}
	inner := kitrpc.NewServer(callers, telemetry.Discard())
	inner.Mount(userv1connect.NewDirectoryServiceHandler(u, inner.Options()...))
	inner.Allow("note",
		userv1connect.DirectoryServiceGetPersonProcedure, userv1connect.DirectoryServiceGetGroupProcedure)
	keys, err := auth.KeySetDocument(map[string]ed25519.PublicKey{keyID: public})
	if err != nil {
		t.Fatal(err)
	}
	inner.Handle("GET /.well-known/jwks.json", http.HandlerFunc(func(rw http.ResponseWriter, _ *http.Request) {
		rw.Header().Set("Date", clock.Now().UTC().Format(http.TimeFormat))
		_, _ = rw.Write(keys)
	}))
	u.Server = httptest.NewServer(inner)
	t.Cleanup(u.Close)
	return u
}

func (u *userStandIn) GetPerson(
	ctx context.Context, r *connect.Request[userv1.GetPersonRequest],
) (*connect.Response[userv1.Person], error) {
	u.mu.Lock()
	wait := u.wait
	u.mu.Unlock()
	if wait != nil {
		wait(ctx)
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	u.asked++
	p := u.people[r.Msg.GetWorkspaceId()+r.Msg.GetUserId()]
	if p == nil {
		return nil, errs.NotFound("person-not-found", "There is no such person.")
	}
	return connect.NewResponse(p), nil
}

func (u *userStandIn) GetGroup(
	_ context.Context, r *connect.Request[userv1.GetGroupRequest],
) (*connect.Response[userv1.Group], error) {
	u.mu.Lock()
	defer u.mu.Unlock()
	g := u.groups[r.Msg.GetWorkspaceId()+r.Msg.GetGroupId()]
	if g == nil {
		return nil, errs.NotFound("not-found", "There is no such group.")
	}
	return connect.NewResponse(g), nil
}

func (u *userStandIn) timesAsked() int {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.asked
}

func (u *userStandIn) token(t testing.TB, workspace, person string, at time.Time) string {
	t.Helper()
	token := jwt.NewWithClaims(jwt.SigningMethodEdDSA, auth.NewClaims(person, workspace, newID(), at))
	token.Header["kid"] = keyID
	text, err := token.SignedString(u.key)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// events is the user service's outbox. It publishes to the stream USER.
type events struct {
	w      *world
	db     *pg.DB
	outbox *outbox.Outbox
}

func (w *world) userEvents() *events {
	w.t.Helper()
	if w.events != nil {
		return &events{w, w.events.db, w.events.outbox}
	}
	db := pgtest.New(w.t, outbox.Migrations)
	bus := w.nats.Bus(w.t, "user", telemetry.Discard())
	out := outbox.New(db.DB, bus, outbox.Config{Stream: event.StreamUser, Source: "user"}, telemetry.Discard())
	servicetest.Start(w.t, out)
	w.events = &events{w, db.DB, out}
	return w.events
}

// say publishes messages about one person or the workspace, in order.
func (e *events) say(key string, messages ...proto.Message) {
	e.w.t.Helper()
	err := e.db.InWorkspace(e.w.t.Context(), e.w.workspace, func(tx *gorm.DB) error {
		for _, m := range messages {
			one, err := event.New(e.w.workspace, key, m)
			if err != nil {
				return err
			}
			if err := e.outbox.Append(tx, one); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		e.w.t.Fatal(err)
	}
}
