// Package uninstall is the hook that runs before `helm uninstall`.
package uninstall

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/claim"
)

// Run returns an error that says what to do if workspaces would wait for ever for an
// operator that is gone.
func Run(ctx context.Context, _ func(string) string, _ io.Writer) error {
	cluster, err := ctrl.GetConfig()
	if err != nil {
		return fmt.Errorf("the cluster: %w", err)
	}
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		return err
	}
	api, err := client.New(cluster, client.Options{Scheme: scheme})
	if err != nil {
		return fmt.Errorf("the cluster: %w", err)
	}
	var all v1alpha1.NoteWorkspaceList
	if err := api.List(ctx, &all); meta.IsNoMatchError(err) {
		return nil // without the custom resource, there are no workspaces
	} else if err != nil {
		return fmt.Errorf("list workspaces: %w", err)
	}
	waiting := map[string][]string{}
	for i := range all.Items {
		if ws := &all.Items[i]; controllerutil.ContainsFinalizer(ws, claim.Finalizer) {
			waiting[ws.Namespace] = append(waiting[ws.Namespace], ws.Name)
		}
	}
	if len(waiting) == 0 {
		return nil
	}
	text := "The operator still has to delete the data of workspaces with deletionPolicy: Delete. Delete them first:\n"
	for _, namespace := range slices.Sorted(maps.Keys(waiting)) {
		text += fmt.Sprintf("\n  kubectl delete nw --namespace %s %s", namespace, strings.Join(waiting[namespace], " "))
	}
	return errors.New(text + "\n\nOr keep their data by setting spec.deletionPolicy to Retain. Then uninstall again.")
}
