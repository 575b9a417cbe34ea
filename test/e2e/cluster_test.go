//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime/pkg/client"
)

// cluster is the cluster that KUBECONFIG selects.
type cluster struct {
	config   *rest.Config
	kube     kubernetes.Interface
	api      ctrl.Client
	podWatch *podWatch
	root     string // of the repository
}

var theCluster = sync.OnceValues(func() (*cluster, error) { //nolint:gochecknoglobals // the once of the run
	path := os.Getenv("KUBECONFIG")
	if path == "" {
		return nil, errors.New("KUBECONFIG is not set; it should name the cluster to test on")
	}
	config, err := clientcmd.BuildConfigFromFlags("", path)
	if err != nil {
		return nil, err
	}
	config.QPS, config.Burst = 100, 200
	config.WarningHandler = rest.NoWarnings{}
	kube, err := kubernetes.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	api, err := apiClient(config)
	if err != nil {
		return nil, err
	}
	watch, err := watchPods(kube, api)
	if err != nil {
		return nil, err
	}
	root, err := filepath.Abs("../..")
	return &cluster{config: config, kube: kube, api: api, podWatch: watch, root: root}, err
})

// eventually repeats ask until it returns nil, and returns how long that took. After the limit, the
// test fails with the last error.
func eventually(t *testing.T, limit time.Duration, what string, ask func(context.Context) error) time.Duration {
	t.Helper()
	took, err := within(t.Context(), limit, ask)
	if err != nil {
		t.Fatalf("%s: not within %v: %v", what, limit, err)
	}
	return took
}

// within repeats ask until it returns nil, and returns how long that took. After the limit it
// returns the last error.
func within(ctx context.Context, limit time.Duration, ask func(context.Context) error) (time.Duration, error) {
	began := time.Now()
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	var last error
	for {
		err := ask(ctx)
		if err == nil {
			return time.Since(began), nil
		}
		if last == nil || ctx.Err() == nil { // an error caused by the deadline would hide the real one
			last = err
		}
		select {
		case <-ctx.Done():
			return time.Since(began), last
		case <-tick.C:
		}
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// pods returns the pods of a chart; all of the namespace for "".
func (s *stack) pods(ctx context.Context, chart string) ([]corev1.Pod, error) {
	o := metav1.ListOptions{}
	if chart != "" {
		o.LabelSelector = "app.kubernetes.io/name=" + chart
	}
	list, err := s.kube.CoreV1().Pods(s.namespace).List(ctx, o)
	if err != nil {
		return nil, err
	}
	return list.Items, nil
}

// runs returns a check that the charts have pods and all of them are ready. Without arguments, it
// checks all pods of the namespace. The pod of a Job may have ended.
func (s *stack) runs(charts ...string) func(context.Context) error {
	if len(charts) == 0 {
		charts = []string{""}
	}
	return func(ctx context.Context) error {
		for _, chart := range charts {
			pods, err := s.pods(ctx, chart)
			if err != nil {
				return err
			}
			if len(pods) == 0 {
				return fmt.Errorf("%s has no pod", chart)
			}
			for _, p := range pods {
				ended := p.Status.Phase == corev1.PodSucceeded || p.Status.Phase == corev1.PodFailed && p.Labels[batchv1.JobNameLabel] != ""
				if p.DeletionTimestamp != nil || !isReady(p) && !ended {
					return fmt.Errorf("pod %s is not ready: %s", p.Name, stateOf(p))
				}
			}
		}
		return nil
	}
}

func isReady(p corev1.Pod) bool {
	return slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	})
}

// stateOf describes a pod's state, similar to `kubectl get pods`.
func stateOf(p corev1.Pod) string {
	words := []string{string(p.Status.Phase)}
	if p.DeletionTimestamp != nil {
		words = append(words, "terminating")
	}
	for _, c := range slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses) {
		state := "started"
		switch {
		case c.State.Waiting != nil:
			state = strings.TrimSpace(c.State.Waiting.Reason + " " + c.State.Waiting.Message)
		case c.State.Terminated != nil:
			state = fmt.Sprintf("ended with %d %s", c.State.Terminated.ExitCode, c.State.Terminated.Message)
		case c.Ready:
			state = "ready"
		}
		words = append(words, fmt.Sprintf("%s: %s, %d restarts", c.Name, state, c.RestartCount))
	}
	return strings.Join(words, "; ")
}

// restarts returns the number of restarts of a pod's containers, including init containers.
func restarts(p corev1.Pod) (n int) {
	for _, c := range slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses) {
		n += int(c.RestartCount)
	}
	return n
}

// kill deletes a chart's pods without a grace period, and returns their names.
func (s *stack) kill(ctx context.Context, chart string) ([]string, error) {
	s.hadFault.Store(true)
	pods, err := s.pods(ctx, chart)
	if err != nil {
		return nil, err
	}
	var names []string
	for _, p := range pods {
		names = append(names, p.Name)
		s.podWatch.expect(s.namespace, p.Name)
		if err := s.kube.CoreV1().Pods(s.namespace).Delete(ctx, p.Name, metav1.DeleteOptions{GracePeriodSeconds: ptr.To[int64](0), Preconditions: &metav1.Preconditions{UID: &p.UID}}); err != nil {
			return names, err
		}
	}
	if len(names) == 0 {
		return nil, fmt.Errorf("%s has no pod to kill", chart)
	}
	return names, nil
}

// scale sets the number of replicas of a chart's Deployment or StatefulSet, and returns the
// previous number.
func (s *stack) scale(ctx context.Context, chart string, replicas int32) (had int32, err error) {
	s.hadFault.Store(true)
	name := s.name(chart)
	// It has no resource version, so it does not conflict with a controller that writes the status.
	wanted := &autoscalingv1.Scale{
		ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: name},
		Spec:       autoscalingv1.ScaleSpec{Replicas: replicas},
	}
	if scale, err := s.kube.AppsV1().StatefulSets(s.namespace).GetScale(ctx, name, metav1.GetOptions{}); err == nil {
		_, err = s.kube.AppsV1().StatefulSets(s.namespace).UpdateScale(ctx, name, wanted, metav1.UpdateOptions{})
		return scale.Spec.Replicas, err
	} else if !apierrors.IsNotFound(err) {
		return 0, err
	}
	scale, err := s.kube.AppsV1().Deployments(s.namespace).GetScale(ctx, name, metav1.GetOptions{})
	if err != nil {
		return 0, err
	}
	_, err = s.kube.AppsV1().Deployments(s.namespace).UpdateScale(ctx, name, wanted, metav1.UpdateOptions{})
	return scale.Spec.Replicas, err
}

// away scales a chart to zero and waits until its pods are deleted. back restores the previous
// number of replicas.
func (s *stack) away(t *testing.T, chart string) (back func()) {
	t.Helper()
	had, err := s.scale(t.Context(), chart, 0)
	must(t, err)
	var once sync.Once
	back = func() {
		once.Do(func() {
			if _, err := s.scale(context.WithoutCancel(t.Context()), chart, had); err != nil {
				t.Error(err)
			}
		})
	}
	t.Cleanup(back)
	eventually(t, time.Minute, chart+" has no pods", func(ctx context.Context) error {
		pods, err := s.pods(ctx, chart)
		if err == nil && len(pods) > 0 {
			err = fmt.Errorf("%s is still there: %s", pods[0].Name, stateOf(pods[0]))
		}
		return err
	})
	return back
}
