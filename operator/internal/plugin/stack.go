package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/outage"
	dedicated "noteworks.dev/operator/internal/stack"
)

const (
	labelPart    = "app.kubernetes.io/component"
	labelRelease = "app.kubernetes.io/instance"
	// usualNamespace is that of the platform in the manual.
	usualNamespace = "noteworks"
)

var errNoStack = errors.New("found no pods of Noteworks: choose their namespace with --namespace, or their release with --stack NAMESPACE/RELEASE")

// stack is a release of the chart noteworks, known by its pods.
type stack struct {
	namespace, release string
	pods               []corev1.Pod
}

func (s *stack) String() string { return s.namespace + "/" + s.release }

// running returns a running pod of a part such as "user", a ready one if possible; or nil.
func (s *stack) running(part string) (found *corev1.Pod) {
	for i, pod := range s.pods {
		if pod.Labels[labelPart] == part && pod.Status.Phase == corev1.PodRunning && pod.DeletionTimestamp == nil && (found == nil || outage.IsReady(pod)) {
			found = &s.pods[i]
		}
	}
	return found
}

func (s *stack) has(parts ...string) bool {
	return slices.ContainsFunc(s.pods, func(pod corev1.Pod) bool { return slices.Contains(parts, pod.Labels[labelPart]) })
}

func (s *stack) isDedicated() bool { return s.pods[0].Labels[dedicated.Label] != "" }

// isPlatform reports whether an operator may register shared workspaces in s. Without a pod of the user
// service, that is possible.
func (s *stack) isPlatform() bool {
	return !s.isDedicated() && (!s.has("user") || slices.ContainsFunc(s.pods, func(pod corev1.Pod) bool {
		return strings.Contains(setting(&pod, "RPC_SERVICE_ACCOUNTS"), "operator=")
	}))
}

// account returns the service account for the on-call commands ("oncall") or for backups ("backup").
func (s *stack) account(caller string) string { return s.release + "-kubectl-" + caller }

// stackOf returns the stack of a workspace. For nil, it returns the stack in the namespace, or else the
// cluster's only one that is not dedicated.
func (p *plugin) stackOf(ctx context.Context, ws *v1alpha1.NoteWorkspace) (*stack, error) {
	switch {
	case isDedicated(ws):
		return p.named(ctx, ws.Namespace, dedicated.Name(ws))
	case ws != nil:
		return p.find(ctx, (*stack).isPlatform)
	}
	return p.find(ctx, func(s *stack) bool { return s.namespace == p.namespace || !s.isDedicated() })
}

// find returns the stack of --stack, or the only one that fits. It looks in the namespace first.
func (p *plugin) find(ctx context.Context, fits func(*stack) bool) (*stack, error) {
	if namespace, release, both := strings.Cut(p.chosen, "/"); both {
		return p.named(ctx, namespace, release)
	} else if p.chosen != "" {
		return p.named(ctx, p.namespace, p.chosen)
	}
	var refused error
	for _, namespace := range []string{p.namespace, metav1.NamespaceAll, usualNamespace} {
		all, err := p.stacks(ctx, namespace)
		switch all = slices.DeleteFunc(all, func(s *stack) bool { return !fits(s) }); {
		case apierrors.IsForbidden(err):
			if refused == nil {
				refused = err
			}
		case err != nil:
			return nil, err
		case len(all) == 1:
			return all[0], nil
		case len(all) > 1:
			return nil, fmt.Errorf("there are several stacks: choose one of %s with --stack", all)
		}
	}
	return nil, errors.Join(errNoStack, refused)
}

func (p *plugin) named(ctx context.Context, namespace, release string) (*stack, error) {
	all, err := p.stacks(ctx, namespace)
	if err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(all, func(s *stack) bool { return s.release == release }); i >= 0 {
		return all[i], nil
	}
	return nil, fmt.Errorf("the stack %s/%s has no pods: it is suspended or not installed", namespace, release)
}

func (c *cluster) stacks(ctx context.Context, namespace string) (all []*stack, err error) {
	pods, err := c.pods(ctx, namespace)
	for _, pod := range pods {
		if pod.Labels[labelPart] == operatorPart { // it may be in the stack's release
			continue
		}
		release := cmp.Or(strings.TrimSuffix(pod.Labels["cnpg.io/cluster"], "-postgres"), pod.Labels[labelRelease])
		i := slices.IndexFunc(all, func(s *stack) bool { return s.namespace == pod.Namespace && s.release == release })
		if i < 0 {
			i, all = len(all), append(all, &stack{namespace: pod.Namespace, release: release})
		}
		all[i].pods = append(all[i].pods, pod)
	}
	return slices.DeleteFunc(all, func(s *stack) bool { return !s.has("user", "note", "gateway") }), err
}

// pods returns those of all our charts, the operator's included.
func (c *cluster) pods(ctx context.Context, namespace string) ([]corev1.Pod, error) {
	list, err := c.kube.CoreV1().Pods(namespace).List(ctx, metav1.ListOptions{LabelSelector: "app.kubernetes.io/part-of=noteworks"})
	if err != nil {
		return nil, err
	}
	return list.Items, nil
}
