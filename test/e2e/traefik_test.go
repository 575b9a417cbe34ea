//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/test/port"
)

// Traefik runs on this machine, so the addresses of pods must be reachable from here, as with `make cluster`.
func TestTraefikServesBothKindsOfRouteThroughAMove(t *testing.T) {
	p := thePlatform(t)
	reserved, err := port.Reserve()
	must(t, err)
	port := strconv.Itoa(reserved)
	p.shell(t, p.root, fmt.Sprintf(`
kubectl apply --server-side --filename "$(go list -m -f '{{.Dir}}' sigs.k8s.io/gateway-api)/config/crd/standard"
kubectl wait --for condition=Established crd --all
kubectl apply --filename - <<END
{apiVersion: gateway.networking.k8s.io/v1, kind: GatewayClass, metadata: {name: traefik}, spec: {controllerName: traefik.io/gateway-controller}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: public, namespace: %s}
spec:
  gatewayClassName: traefik
  listeners: [{name: web, protocol: HTTP, port: %s, allowedRoutes: {namespaces: {from: All}}}]
END`, p.namespace, port))
	traefik := exec.CommandContext(t.Context(), filepath.Join(p.root, ".tools/traefik/traefik"), "--entryPoints.web.address=127.0.0.1:"+port,
		"--providers.kubernetesIngress=true", "--providers.kubernetesGateway=true", "--global.checkNewVersion=false")
	traefik.Stdout, traefik.Stderr = os.Stdout, os.Stderr
	must(t, traefik.Start())
	t.Cleanup(func() {
		_ = traefik.Wait() // it is killed
		_, err := p.helm(p.operatorArgs("upgrade")...)
		must(t, err)
	})

	for kind, reason := range map[string]string{"httproute": "RouteAccepted", "ingress": "RouteApplied"} {
		t.Run(kind, func(t *testing.T) {
			_, err := p.helm(p.operatorArgs("upgrade", "--set", "route.kind="+kind, "--set", "route.parentRefs[0].name=public", "--set", "route.parentRefs[0].namespace="+p.namespace)...)
			must(t, err)
			v := p.team(t).moving(t, port)
			browser, people := v.inBrowser(t), v.typing(t, 3)
			for _, to := range []v1alpha1.Isolation{v1alpha1.IsolationDedicated, v1alpha1.IsolationShared} {
				v.moves(t, to)
				v.becomes(t, v.w, time.Minute, v1alpha1.ConditionRouted, metav1.ConditionTrue, reason)
			}
			people()
			browser()
			v.gone(t, v.w, time.Minute) // while the operator knows this kind of route
		})
	}
}
