//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/test/client"
)

func TestTheOperatorLeavesBeforeItsWorkspaces(t *testing.T) {
	p := thePlatform(t)
	m, other := p.team(t), p.team(t)
	kept, neighbour, doomed := sample(t, m.root, "shared.yaml", newSlug("kept")), sample(t, m.root, "shared.yaml", newSlug("stays")), sample(t, m.root, "shared.yaml", newSlug("doomed"))
	neighbour.Name, doomed.Name, doomed.Spec.DeletionPolicy = "neighbour", "doomed", v1alpha1.DeletionDelete
	other.apply(t, kept)
	m.apply(t, neighbour)
	m.apply(t, doomed)
	other.ready(t, kept, 30*time.Second)
	m.ready(t, neighbour, 30*time.Second)
	m.ready(t, doomed, 30*time.Second)
	ann, ben := other.owner(t, kept), m.owner(t, neighbour)

	said, err := p.helm("uninstall", operatorRelease, "--wait")
	if command := "kubectl delete nw --namespace " + m.ns + " doomed"; err == nil || !strings.Contains(said+err.Error(), command) {
		t.Fatalf("helm uninstall does not stop with %q: %v\n%s", command, err, said)
	}
	m.gone(t, doomed, time.Minute)
	p.logbook.expectOperatorUninstall()
	_, err = p.helm("uninstall", operatorRelease, "--wait")
	must(t, err)
	t.Cleanup(func() { // for the other tests
		_, err := p.helm(p.operatorArgs("upgrade", "--install")...)
		must(t, err)
	})

	must(t, p.kube.CoreV1().Namespaces().Delete(t.Context(), other.ns, metav1.DeleteOptions{}))
	eventually(t, time.Minute, "the namespace of a workspace is gone without an operator", func(ctx context.Context) error {
		if _, err := p.kube.CoreV1().Namespaces().Get(ctx, other.ns, metav1.GetOptions{}); !apierrors.IsNotFound(err) {
			return errors.Join(errors.New("it is still there"), err)
		}
		return nil
	})

	_, err = p.helm(p.operatorArgs("install")...)
	must(t, err)
	eventually(t, 30*time.Second, "the workspace without an object is closed", func(ctx context.Context) error {
		if _, err := ann.List(ctx, ""); client.StatusOf(err) != http.StatusServiceUnavailable {
			return fmt.Errorf("its owner gets %w", err)
		}
		return nil
	})
	_, err = ben.List(t.Context(), "")
	must(t, err)
	must(t, m.api.Get(t.Context(), ctrl.ObjectKeyFromObject(neighbour), neighbour))
}
