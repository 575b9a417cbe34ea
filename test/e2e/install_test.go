//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"noteworks.dev/test/port"
)

const runRegistry = `
echo '{version: 0.1, http: {addr: "%s"}, storage: {filesystem: {rootdirectory: data}}}' >registry.yaml
exec %q/.tools/docker-registry/docker-registry serve registry.yaml`

// background runs a script, which must end with exec, until the test ends.
func (s *stack) background(t *testing.T, script string) {
	t.Helper()
	cmd := s.command(t.Context(), t, t.TempDir(), script)
	must(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() }) // it is killed
}

// The registry is on this machine's loopback interface, so the node must be this machine, as with `make cluster`.
func TestAPublishedReleaseIsInstalled(t *testing.T) {
	s := ownStack(t)
	address, err := port.ReserveAddress()
	must(t, err)
	s.shell(t, s.root, "make .tools/docker-registry/docker-registry")
	s.background(t, fmt.Sprintf(runRegistry, address, s.root))
	registry := address + "/team"
	push := " PUSH=" + registry + " ARCH=$(go env GOARCH) PLUGINS=linux/$(go env GOARCH)"
	s.shell(t, s.root, "make release"+push)

	t.Run("by two commands, under another name", func(t *testing.T) { installByTwoCommands(t, registry) })
	t.Run("by kubectl", func(t *testing.T) {
		p := ownPlatform(t)
		t.Cleanup(func() {
			p.shell(t, p.root,
				"cd dist/release; kubectl delete --ignore-not-found -f install.yaml -f prerequisites.yaml")
		})
		p.shell(t, p.root, `kubectl apply --server-side -f dist/release/prerequisites.yaml -f dist/release/install.yaml
kubectl wait --for condition=Established crd/noteworkspaces.noteworks.dev
kubectl apply --filename config/samples/shared.yaml
kubectl wait nw/acme --for condition=Ready --timeout 5m
data=$(kubectl get nw/acme --output jsonpath='{.status.dataID}')
kubectl delete --cascade=foreground --filename dist/release/install.yaml
kubectl get --namespace noteworks pvc/data-noteworks-postgres-0 pvc/noteworks-operator-backups
kubectl apply --server-side --filename dist/release/install.yaml
kubectl rollout status --namespace noteworks deployment --timeout 5m
kubectl wait nw/acme --for condition=Ready --timeout 5m
kubectl wait nw/acme --for jsonpath='{.status.dataID}'="$data"`)
	})
	t.Run("by make deploy", func(t *testing.T) {
		p := ownPlatform(t)
		p.shell(t, p.root, "make deploy VALUES=charts/noteworks-platform/values-dev.yaml NAMESPACE="+p.namespace+push)
		p.shell(t, p.root, "helm test noteworks --logs")
	})
}

func installByTwoCommands(t *testing.T, registry string) {
	p, folder := ownPlatform(t), t.TempDir()
	p.shell(t, folder, fmt.Sprintf(`cp dist/release/values-kind.yaml values.yaml
cp dist/release/kubectl-noteworks_* kubectl-noteworks
cp %q/config/samples/shared.yaml workspace.yaml`, p.root))
	here := strings.NewReplacer(
		"install noteworks", "install wiki --plain-http", "REGISTRY", registry, "-n noteworks", "-n "+p.namespace)
	install := here.Replace(documented(t, p.root, "docs/operate/install.md", "Two commands")) +
		"kubectl wait nw/acme --for condition=Ready --timeout 5m\n" +
		"kubectl rollout status deployment --timeout 3m"
	p.shell(t, folder, install)
	p.shell(t, folder, "helm test wiki --logs | grep 'ok: find it'")
	p.background(t, "exec kubectl port-forward service/wiki-jaeger 16686")
	w := p.inBrowsers(t, "acme")
	ann := p.ownerOf(t, w)
	p.shell(t, folder, "./kubectl-noteworks backup acme --wait --timeout 2m && ./kubectl-noteworks status acme")

	p.logbook.expectOperatorUninstall()
	p.shell(t, folder, "helm uninstall wiki --wait --cascade foreground")
	p.shell(t, folder, install)
	p.shell(t, folder, `./kubectl-noteworks backups acme | grep zip
kubectl patch nw acme --type merge --patch '{"spec":{"isolation":"Dedicated","dedicated":{"profile":"dev"}}}'
kubectl wait nw/acme --for jsonpath='{.status.isolation}'=Dedicated --timeout 5m
kubectl wait nw/acme --for condition=Ready --timeout 2m`)
	eventually(t, time.Minute, "the session goes on", ann.Refresh)
	eventually(t, time.Minute, "the note outlives a reinstallation and a move", func(ctx context.Context) error {
		found, err := ann.List(ctx, "q=beans")
		if err == nil && len(found) != 1 {
			err = fmt.Errorf("the search finds %+v", found)
		}
		return err
	})
	p.shell(t, folder, "kubectl delete nw acme")
}
