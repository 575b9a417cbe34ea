package plugin

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
)

// cluster holds the clients that the caller's kubeconfig and flags select.
type cluster struct {
	config    *rest.Config
	kube      kubernetes.Interface
	custom    client.Client // for the operator's resources
	namespace string
}

func clusterOf(flags *genericclioptions.ConfigFlags) (c cluster, err error) {
	if c.config, err = flags.ToRESTConfig(); err != nil {
		return c, err
	}
	c.config.QPS = -1 // the commands make few calls, one at a time
	if c.namespace, _, err = flags.ToRawKubeConfigLoader().Namespace(); err != nil {
		return c, err
	}
	if c.kube, err = kubernetes.NewForConfig(c.config); err != nil {
		return c, err
	}
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		return c, err
	}
	c.custom, err = client.New(c.config, client.Options{Scheme: scheme})
	return c, err
}

// workspace returns the NoteWorkspace with this name in the namespace. If there is none, absent is true
// for the error.
func (c *cluster) workspace(ctx context.Context, name string) (*v1alpha1.NoteWorkspace, error) {
	ws := &v1alpha1.NoteWorkspace{}
	if err := c.custom.Get(ctx, client.ObjectKey{Namespace: c.namespace, Name: name}, ws); err != nil {
		return nil, fmt.Errorf("in the namespace %s: %w", c.namespace, err)
	}
	return ws, nil
}

// workspaces returns the named NoteWorkspace, or without a name those of a namespace; "" means all.
// A cluster without the operator has none.
func (c *cluster) workspaces(ctx context.Context, namespace string, name []string) ([]v1alpha1.NoteWorkspace, error) {
	if len(name) > 0 {
		ws, err := c.workspace(ctx, name[0])
		if err != nil {
			return nil, err
		}
		return []v1alpha1.NoteWorkspace{*ws}, nil
	}
	var list v1alpha1.NoteWorkspaceList
	if err := c.custom.List(ctx, &list, client.InNamespace(namespace)); err != nil && !absent(err) {
		return nil, err
	}
	return list.Items, nil
}

// absent reports whether err means that an object or its kind does not exist.
func absent(err error) bool { return apierrors.IsNotFound(err) || meta.IsNoMatchError(err) }

func isDedicated(ws *v1alpha1.NoteWorkspace) bool {
	return ws != nil && ws.RunsIn() == v1alpha1.IsolationDedicated
}
