package controller_test

import (
	"bytes"
	"context"
	"io"
	"maps"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/apitest"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/services/noteworks/server"
	"noteworks.dev/test/testenv"
)

// serviceTimeout limits each wait for the real services. Only a bug reaches it.
const serviceTimeout = 4 * time.Minute

// startWorldWithServices returns a world with the real services and a fake API server, the reverse of
// startWorld. It runs under -short. Its field platform is nil.
func startWorldWithServices(t *testing.T) *world {
	t.Helper()
	w := &world{
		TB: t, namespace: "team", releasedIn: "noteworks",
		stacks: &stacks{}, transfers: &transfers{}, events: &events.FakeRecorder{}, spans: &spans{},
	}
	services := w.startServices()
	userRPC, token := services.UserRPC()
	api := fakeAPI(token)
	w.World = &apitest.World{Client: api}
	w.reconciler = w.startOn(api, userRPC, route.None)

	public, err := url.Parse(services.URL())
	w.must(err)
	config := &w.reconciler.Config
	config.Scheme, config.BaseDomain = public.Scheme, public.Hostname()
	config.Port, err = strconv.Atoi(public.Port())
	w.must(err)
	return w
}

// startServices runs user, note and gateway in this process, with PostgreSQL and NATS.
func (w *world) startServices() *server.Server {
	w.Helper()
	testenv.InstallPostgres(w)
	testenv.AwaitRoomForServers(w)
	dir, err := os.MkdirTemp("", "noteworks-operator-")
	w.must(err)
	w.Cleanup(func() { w.must(os.RemoveAll(dir)) })
	w.must(os.Chmod(dir, 0o755)) // under root, PostgreSQL runs as another user
	web := w.TempDir()
	page := `<meta name="csp-nonce" content="__CSP_NONCE__">`
	w.must(os.WriteFile(filepath.Join(web, "index.html"), []byte(page), 0o644))

	var services *server.Server
	launch := func(ctx context.Context, name string, settings map[string]string) (func(context.Context) error, error) {
		maps.Copy(settings, testenv.LongTimeouts(serviceTimeout))
		settings["LOG_LEVEL"] = "warn"
		return services.LaunchInProcess(ctx, name, settings)
	}
	options := server.Options{Data: dir, Web: web, CheapPasswords: true, Launch: launch}
	services = server.New(options, func(string) (string, bool) { return "", false }, io.Discard, w.Output())
	w.must(services.Start(w.Context()))
	w.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), serviceTimeout)
		defer cancel()
		w.must(services.Stop(ctx))
	})
	return services
}

// fakeAPI returns an API server in memory, which gives this token to every service account. It does not
// validate objects, and all its workspaces are shared.
func fakeAPI(token string) client.WithWatch {
	create := func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
		obj.SetUID(uuid.NewUUID())
		if ws, ok := obj.(*v1alpha1.NoteWorkspace); ok {
			ws.Generation, ws.Spec.Isolation = 1, v1alpha1.IsolationShared
		}
		return c.Create(ctx, obj, opts...)
	}
	patch := func(
		ctx context.Context, c client.WithWatch, obj client.Object, p client.Patch, opts ...client.PatchOption,
	) error {
		if data, err := p.Data(obj); err == nil && bytes.Contains(data, []byte(`"spec":`)) {
			obj.SetGeneration(obj.GetGeneration() + 1)
		}
		return c.Patch(ctx, obj, p, opts...)
	}
	issueToken := func(
		_ context.Context, _ client.Client, _ string, _, request client.Object, _ ...client.SubResourceCreateOption,
	) error {
		request.(*authenticationv1.TokenRequest).Status.Token = token
		return nil
	}
	return fake.NewClientBuilder().
		WithScheme(apitest.Scheme()).
		WithStatusSubresource(&v1alpha1.NoteWorkspace{}).
		WithInterceptorFuncs(interceptor.Funcs{Create: create, Patch: patch, SubResourceCreate: issueToken}).
		Build()
}
