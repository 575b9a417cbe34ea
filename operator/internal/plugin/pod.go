package plugin

import corev1 "k8s.io/api/core/v1"

// setting returns an environment variable of the pod's first container.
func setting(pod *corev1.Pod, name string) string {
	for _, v := range pod.Spec.Containers[0].Env {
		if v.Name == name {
			return v.Value
		}
	}
	return ""
}
