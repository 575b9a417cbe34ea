package plugin

import (
	"context"
	"errors"
	"fmt"
	"strings"

	authorizationv1 "k8s.io/api/authorization/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const askForRole = "An administrator can give you a role that `" + program + " roles` prints."

// explain adds to err what the user can do. The API server's refusals name the missing right.
func explain(err error) string {
	switch {
	case apierrors.IsForbidden(err) && strings.Contains(err.Error(), " cannot "): // quotas and policies forbid, too
		return err.Error() + "\n" + askForRole
	case meta.IsNoMatchError(err):
		return "this needs the operator, and the cluster does not have its resources: see docs/operate/workspaces.md"
	case errors.Is(err, context.Canceled):
		return "stopped; the operator continues what it has started"
	}
	return err.Error()
}

// right is the right to create a subresource.
type right struct{ resource, subresource, name string }

func forwarding(pod string) right { return right{"pods", "portforward", pod} }

// need returns an error that names all rights that the caller lacks in a namespace. It is for
// port-forwards, whose refusals have no clear form.
func (c *cluster) need(ctx context.Context, namespace string, rights ...right) error {
	var missing string
	for _, r := range rights {
		review, err := c.kube.AuthorizationV1().SelfSubjectAccessReviews().Create(ctx, &authorizationv1.SelfSubjectAccessReview{
			Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &authorizationv1.ResourceAttributes{
				Namespace: namespace, Verb: "create", Resource: r.resource, Subresource: r.subresource, Name: r.name,
			}},
		}, metav1.CreateOptions{})
		if err != nil {
			return fmt.Errorf("check your permissions: %w", err)
		}
		if !review.Status.Allowed {
			missing += fmt.Sprintf("  create %s/%s for %s\n", r.resource, r.subresource, r.name)
		}
	}
	if missing == "" {
		return nil
	}
	return fmt.Errorf("you lack permissions in the namespace %s:\n%s%s", namespace, missing, askForRole)
}
