//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"net"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	noteworks "noteworks.dev"
	"noteworks.dev/test/client"
	"noteworks.dev/test/e2e/forward"
)

// The image noteworks/noteworks contains the whole stack. Its data is on the volume.
func TestTheSingleContainerKeepsItsDataOnAVolume(t *testing.T) {
	t.Parallel()
	s := ownStack(t)
	ctx := t.Context()
	meta := metav1.ObjectMeta{Name: "single", Labels: map[string]string{"app": "single"}}
	_, err := s.kube.CoreV1().PersistentVolumeClaims(s.namespace).Create(ctx, &corev1.PersistentVolumeClaim{ObjectMeta: meta, Spec: corev1.PersistentVolumeClaimSpec{
		AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
	}}, metav1.CreateOptions{})
	must(t, err)
	_, err = s.kube.CoreV1().Services(s.namespace).Create(ctx, &corev1.Service{ObjectMeta: meta, Spec: corev1.ServiceSpec{
		Selector: meta.Labels, Ports: []corev1.ServicePort{{Name: "http", Port: 8080}},
	}}, metav1.CreateOptions{})
	must(t, err)
	pods := s.kube.CoreV1().Pods(s.namespace)
	start := func(name string) {
		t.Helper()
		_, err := pods.Create(ctx, singlePod(name, meta), metav1.CreateOptions{})
		must(t, err)
		eventually(t, 2*time.Minute, "the container is ready", func(ctx context.Context) error {
			p, err := pods.Get(ctx, name, metav1.GetOptions{})
			if err == nil && !isReady(*p) {
				err = fmt.Errorf("it is %s", stateOf(*p))
			}
			return err
		})
	}
	start("single-1")
	source, err := forward.Watch(s.ctx, s.kube, s.namespace, meta.Name, "http")
	must(t, err)
	listener, err := forward.Listen(source, s.tunnels)
	must(t, err)
	t.Cleanup(listener.Close)
	_, port, err := net.SplitHostPort(listener.Addr())
	must(t, err)

	ann, bob := client.New("http://localhost:"+port, nil), client.New("http://localhost:"+port, nil)
	eventually(t, 20*time.Second, "sign up", func(ctx context.Context) error { return ann.Register(ctx, "ann@example.com", "Ann", password) })
	must(t, bob.Register(ctx, "bob@example.com", "Bob", password))
	live, err := bob.Watch(ctx, "")
	must(t, err)
	defer live.Close()
	note, err := ann.Create(ctx, "Hello", "hello, Bob")
	must(t, err)
	must(t, ann.Share(ctx, note.ID, bob.User().ID, "viewer"))
	waitFor(t, live, "note.v1.NoteShared", note.ID)

	must(t, pods.Delete(ctx, "single-1", metav1.DeleteOptions{}))
	eventually(t, time.Minute, "the pod is gone", func(ctx context.Context) error {
		if p, err := pods.Get(ctx, "single-1", metav1.GetOptions{}); err == nil {
			return fmt.Errorf("it is %s", stateOf(*p))
		}
		return nil
	})
	start("single-2")
	eventually(t, 20*time.Second, "the note is still there", func(ctx context.Context) error {
		kept, err := bob.Note(ctx, note.ID)
		if err == nil && kept.Body != "hello, Bob" {
			err = fmt.Errorf("it says %q", kept.Body)
		}
		return err
	})
}

func singlePod(name string, volume metav1.ObjectMeta) *corev1.Pod {
	return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: volume.Labels}, Spec: corev1.PodSpec{
		SecurityContext: &corev1.PodSecurityContext{
			RunAsNonRoot: ptr.To(true), FSGroup: ptr.To[int64](65532), SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
		},
		Containers: []corev1.Container{{
			Name: "noteworks", Image: "noteworks/noteworks:" + noteworks.Version(),
			Env:            []corev1.EnvVar{{Name: "NOTEWORKS_SIGN_UP", Value: "open"}},
			Ports:          []corev1.ContainerPort{{Name: "http", ContainerPort: 8080}},
			ReadinessProbe: &corev1.Probe{ProbeHandler: corev1.ProbeHandler{TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromString("http")}}, PeriodSeconds: 1},
			VolumeMounts:   []corev1.VolumeMount{{Name: "data", MountPath: "/data"}},
			SecurityContext: &corev1.SecurityContext{
				AllowPrivilegeEscalation: ptr.To(false), Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
			},
		}},
		Volumes: []corev1.Volume{{Name: "data", VolumeSource: corev1.VolumeSource{
			PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: volume.Name},
		}}},
	}}
}
