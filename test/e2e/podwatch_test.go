//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
	ctrl "sigs.k8s.io/controller-runtime/pkg/client"
)

// podWatch finds pods of the tests that restart, fail or are replaced without a cause. A cause is that a
// test expects it. For a replacement, so is a change of the pod's controller, or the end of its namespace.
type podWatch struct {
	api         ctrl.Client
	controllers map[types.UID]string // the version of each pod's controller when the pod appeared

	mu       sync.Mutex
	expected []types.NamespacedName
	found    []string
}

// watchPods watches until the process ends.
func watchPods(kube kubernetes.Interface, api ctrl.Client) (*podWatch, error) {
	w := &podWatch{api: api, controllers: map[types.UID]string{}}
	pods := informers.NewSharedInformerFactory(kube, 0).Core().V1().Pods().Informer()
	_, err := pods.AddEventHandler(cache.FilteringResourceEventHandler{
		FilterFunc: isServer,
		Handler: cache.ResourceEventHandlerFuncs{
			AddFunc:    func(pod any) { w.added(pod.(*corev1.Pod)) },
			UpdateFunc: func(before, after any) { w.updated(before.(*corev1.Pod), after.(*corev1.Pod)) },
		},
	})
	go pods.RunWithContext(context.Background())
	return w, err
}

// isServer reports whether an object is a pod of the tests that should keep running.
func isServer(object any) bool {
	pod, isPod := object.(*corev1.Pod)
	return isPod && pod.Spec.RestartPolicy == corev1.RestartPolicyAlways && metav1.GetControllerOf(pod) != nil &&
		(strings.HasPrefix(pod.Namespace, "noteworks-e2e-") || strings.HasPrefix(pod.Namespace, "team-"))
}

func (w *podWatch) added(pod *corev1.Pod) { w.controllers[pod.UID] = w.controllerVersion(pod) }

func (w *podWatch) updated(before, pod *corev1.Pod) {
	switch {
	case before.DeletionTimestamp != nil:
	case pod.DeletionTimestamp != nil:
		if version := w.controllerVersion(pod); version != "" && version == w.controllers[pod.UID] {
			w.record(pod, "was deleted, although its controller has not changed")
		}
	case restarts(*pod) > restarts(*before):
		w.record(pod, "has restarted: "+stateOf(*pod))
	case pod.Status.Phase == corev1.PodFailed:
		w.record(pod, "has failed: "+pod.Status.Message)
	}
}

// controllerVersion changes with the spec of the pod's controller. It is "" if that or its namespace is deleted.
func (w *podWatch) controllerVersion(pod *corev1.Pod) string {
	ctx, owner := context.Background(), metav1.GetControllerOf(pod)
	var namespace corev1.Namespace
	err := w.api.Get(ctx, ctrl.ObjectKey{Name: pod.Namespace}, &namespace)
	if err != nil || namespace.DeletionTimestamp != nil {
		return ""
	}
	var controller metav1.PartialObjectMetadata
	controller.APIVersion, controller.Kind = owner.APIVersion, owner.Kind
	if err := w.api.Get(ctx, ctrl.ObjectKey{Namespace: pod.Namespace, Name: owner.Name}, &controller); err != nil {
		return ""
	}
	return fmt.Sprint(controller.UID, "/", controller.Generation)
}

func (w *podWatch) record(pod *corev1.Pod, event string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	matches := func(e types.NamespacedName) bool {
		return e.Namespace == pod.Namespace && strings.Contains("-"+pod.Name+"-", "-"+e.Name+"-")
	}
	if !slices.ContainsFunc(w.expected, matches) {
		w.found = append(w.found, pod.Namespace+"/"+pod.Name+" "+event)
	}
}

// expect lets pods restart or be replaced until the next check. name is a pod, or a part such as "note".
func (w *podWatch) expect(namespace, name string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.expected = append(w.expected, types.NamespacedName{Namespace: namespace, Name: name})
}

// take returns the findings since its last call, and forgets what was expected.
func (w *podWatch) take() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	found := w.found
	w.expected, w.found = nil, nil
	return found
}

func (w *podWatch) check(t *testing.T) {
	t.Helper()
	for _, finding := range w.take() {
		t.Error("without a cause, the pod", finding)
	}
}

func TestAPodThatIsReplacedWithoutACauseIsNoticed(t *testing.T) {
	s := sharedStack(t)
	s.shell(t, t.TempDir(), "kubectl delete pod --selector app.kubernetes.io/name=jaeger")
	if found := s.podWatch.take(); len(found) != 1 || !strings.Contains(found[0], "jaeger") {
		t.Errorf("found %q", found)
	}
}
