package secrets_test

import (
	"encoding/json"
	"maps"
	"strings"
	"testing"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	"helm.sh/helm/v4/pkg/engine"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	typed "k8s.io/client-go/kubernetes/typed/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"noteworks.dev/charts"
	"noteworks.dev/operator/hooks/secrets"
	"noteworks.dev/operator/internal/apitest"
)

// highlyAvailable are values with which Secrets repeat the passwords of others.
const highlyAvailable = "{global: {nats: {replicas: 3}}, postgres: {mode: cloudnativepg}}"

// job is the charts' Job on a real API server, with the rights that they give it.
type job struct {
	*testing.T
	world     *apitest.World
	namespace string
	cluster   typed.SecretInterface
	described []secrets.Description
}

func newJob(t *testing.T, valuesYAML string) *job {
	t.Helper()
	j := &job{T: t, world: apitest.Start(t)}
	j.namespace = j.world.Namespace(t)
	chart, err := charts.Load(charts.Umbrella)
	j.must(err)
	var values map[string]any
	j.must(yaml.Unmarshal([]byte(valuesYAML), &values))
	top, err := util.ToRenderValues(chart, values, common.ReleaseOptions{Name: "nw", Namespace: j.namespace, IsInstall: true}, nil)
	j.must(err)
	files, err := engine.Render(chart, top)
	j.must(err)
	if out, err := j.world.KubectlReading(t, files["noteworks/templates/secrets.yaml"], "apply", "--filename", "-"); err != nil {
		t.Fatal(err, out)
	}
	var jobs batchv1.JobList
	j.must(j.world.Client.List(t.Context(), &jobs, client.InNamespace(j.namespace)))
	pod := jobs.Items[0].Spec.Template.Spec
	j.must(json.Unmarshal([]byte(pod.Containers[0].Env[1].Value), &j.described))
	api, err := typed.NewForConfig(j.world.As("system:serviceaccount:" + j.namespace + ":" + pod.ServiceAccountName))
	j.must(err)
	j.cluster = api.Secrets(j.namespace)
	return j
}

func (j *job) must(err error) {
	j.Helper()
	if err != nil {
		j.Fatal(err)
	}
}

func (j *job) run() error { return secrets.Apply(j.Context(), j.cluster, j.described) }

func (j *job) create(name string, data map[string]string) {
	j.Helper()
	j.must(j.world.Client.Create(j.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: j.namespace, Name: name}, StringData: data}))
}

// stored returns the values in the namespace's Secrets, by name/key.
func (j *job) stored() map[string]string {
	j.Helper()
	var list corev1.SecretList
	j.must(j.world.Client.List(j.Context(), &list, client.InNamespace(j.namespace)))
	found := map[string]string{}
	for _, s := range list.Items {
		for key, value := range s.Data {
			found[s.Name+"/"+key] = string(value)
		}
	}
	return found
}

func TestPasswordsAreCreatedOnceAndAgreeWhereTheyAreRepeated(t *testing.T) {
	t.Parallel()
	j := newJob(t, highlyAvailable)
	j.must(j.run())
	first := j.stored()
	for copied, source := range map[string]string{
		"nw-postgres-user/url": "nw-postgres-user/password", "nw-postgres-user-app/password": "nw-postgres-user/password",
		"nw-postgres-note/migrate-url": "nw-postgres-note/owner-password", "nw-nats-cluster/cluster.conf": "nw-nats-cluster/password",
	} {
		if len(first[source]) < 32 || !strings.Contains(first[copied], first[source]) {
			t.Errorf("%s is %q, and %s is %q", source, first[source], copied, first[copied])
		}
	}
	if first["nw-nats-user/password"] == first["nw-nats-note/password"] {
		t.Error("two services have the same password")
	}
	j.must(j.run())
	if !maps.Equal(first, j.stored()) {
		t.Error("the second run has changed a Secret")
	}
}

func TestAnExistingPasswordIsKeptAndReachesWhatRepeatsIt(t *testing.T) {
	t.Parallel()
	j := newJob(t, "{}")
	j.create("nw-postgres-user", map[string]string{"password": "changed", "owner-password": "earlier", "url": "outdated", "remark": "mine"})
	j.must(j.run())
	stored := j.stored()
	for key, want := range map[string]string{
		"password": "changed", "owner-password": "earlier", "remark": "mine", "url": "postgres://user_app:changed@nw-postgres:5432/users?sslmode=disable",
	} {
		if got := stored["nw-postgres-user/"+key]; got != want {
			t.Errorf("%s is %q, want %q", key, got, want)
		}
	}
	s, err := j.cluster.Get(t.Context(), "nw-postgres-user", metav1.GetOptions{})
	if err != nil || !strings.Contains(s.Annotations["argocd.argoproj.io/sync-options"], "Prune=false") {
		t.Errorf("Argo CD would delete it: %v, %v", s.Annotations, err)
	}
}

func TestNothingIsWrittenUntilANamedSecretExists(t *testing.T) {
	t.Parallel()
	j := newJob(t, "{global: {nats: {replicas: 3}}, nats: {cluster: {existingSecret: mine}}}")
	if err := j.run(); err == nil || !strings.Contains(err.Error(), "the Secret mine with the key password does not exist") || len(j.stored()) > 0 {
		t.Fatalf("%v, and there are %d values", err, len(j.stored()))
	}
	j.create("mine", map[string]string{"password": "sesame"})
	j.must(j.run())
	if conf := j.stored()["nw-nats-cluster/cluster.conf"]; !strings.Contains(conf, "nats://server:sesame@") {
		t.Errorf("cluster.conf is %s", conf)
	}
}

func TestTheJobCannotReadOtherSecrets(t *testing.T) {
	t.Parallel()
	j := newJob(t, "{}")
	j.create("other", map[string]string{"password": "sesame"})
	if _, err := j.cluster.Get(t.Context(), "other", metav1.GetOptions{}); err == nil {
		t.Error("it can")
	}
}
