package stack

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"noteworks.dev/operator/internal/apitest"
)

func TestAStackGetsACurrentCopyOfAPullSecretThatItsNamespaceLacks(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	home, ws := apitest.Start(t).Namespace(t), w.workspace("acme", plain)
	put := func(namespace, name, content string) {
		s := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
		_, err := controllerutil.CreateOrUpdate(t.Context(), w.Client, s, func() error {
			s.Type = corev1.SecretTypeDockerConfigJson
			s.StringData = map[string]string{corev1.DockerConfigJsonKey: content}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	put(home, "own", `{"of":"the operator"}`)
	put(ws.Namespace, "own", "{}")
	e := w.engine(func(c *Config) { c.OperatorNamespace, c.PullSecrets = home, []string{"pull", "own", "nowhere"} })
	for _, content := range []string{`{"password":1}`, `{"password":2}`} {
		put(home, "pull", content)
		w.apply(e, ws)
		for name, want := range map[string]string{"pull": content, "own": "{}"} {
			if got := get(w, name, &corev1.Secret{}).Data[corev1.DockerConfigJsonKey]; string(got) != want {
				t.Errorf("%s has %s, want %s", name, got, want)
			}
		}
	}
}
