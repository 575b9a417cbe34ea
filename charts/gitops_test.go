package charts

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// described returns the data of the Secrets that a release's Job creates, by their names.
func described(r *release) map[string]map[string]string {
	found := map[string]map[string]string{}
	for _, job := range all[*batchv1.Job](r) {
		for _, e := range job.Spec.Template.Spec.Containers[0].Env {
			var secrets []struct {
				Name string
				Data map[string]string
			}
			if e.Name == "SECRETS" && json.Unmarshal([]byte(e.Value), &secrets) == nil {
				for _, s := range secrets {
					found[s.Name] = s.Data
				}
			}
		}
	}
	return found
}

// naming returns the values with a Secret of the user's for everything.
func naming(values map[string]any) map[string]any {
	values = copied(values)
	for name, paths := range map[string][][]string{
		"own-superuser":    {{"postgres", "superuser"}},
		"own-users":        {{"postgres", "services", "user"}, {"user", "database"}},
		"own-notes":        {{"postgres", "services", "note"}, {"note", "database"}},
		"own-keys":         {{"user", "signingKeys"}},
		"own-nats-user":    {{"nats", "users", "user"}, {"user", "nats"}},
		"own-nats-note":    {{"nats", "users", "note"}, {"note", "nats"}},
		"own-nats-gateway": {{"nats", "users", "gateway"}, {"gateway", "nats"}},
		"own-nats-cluster": {{"nats", "cluster"}},
	} {
		for _, path := range paths {
			set(values, append(path, "existingSecret"), name)
		}
	}
	owner := map[string]any{"email": "ann@example.org", "existingSecret": "own-owner"}
	set(values, []string{"user", "workspaces"}, []any{map[string]any{"slug": "default", "owner": owner}})
	return values
}

func TestTwoRenderingsWithoutAClusterAreTheSameBytes(t *testing.T) {
	t.Parallel()
	cases := someInstalls(t)
	for name, values := range profiles(t) {
		cases["with "+name+" values and all Secrets named"] = install{values: naming(values), offline: true}
	}
	for name, in := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			in.offline, in.valid = true, true
			one, other := rendered(t, in), rendered(t, in)
			for file, text := range one.files {
				if text != other.files[file] {
					t.Errorf("%s differs: %s", file, difference(text, other.files[file]))
				}
			}
			for _, s := range all[*corev1.Secret](one) {
				t.Errorf("the Secret %s would be in the repository", s.Name)
			}
		})
	}
}

func TestWithoutAClusterOneJobCreatesTheSecretsThatHelmWould(t *testing.T) {
	t.Parallel()
	for name, values := range profiles(t) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			helm, template := rendered(t, install{values: values}), rendered(t, install{values: values, offline: true})
			if with, without := len(all[*batchv1.Job](helm)), len(all[*batchv1.Job](template)); with != 0 || without != 1 {
				t.Errorf("%d Jobs with a cluster, %d without", with, without)
			}
			helm.objects = slices.DeleteFunc(helm.objects, hasKindOfDatabase) // only a lookup reads it
			if !maps.EqualFunc(secretData(helm), described(template), func(a, b map[string]string) bool {
				return slices.Equal(slices.Sorted(maps.Keys(a)), slices.Sorted(maps.Keys(b)))
			}) {
				t.Errorf("the Job creates %v", described(template))
			}
		})
	}
}

func TestWithAllSecretsNamedThereIsNoJob(t *testing.T) {
	t.Parallel()
	r := rendered(t, install{values: naming(nil), offline: true})
	obey(t, r)
	if jobs := all[*batchv1.Job](r); len(jobs) > 0 {
		t.Errorf("it creates %v", described(r))
	}
}

func TestCloudNativePGAndTheNATSServersGetThePasswordsOfNamedSecrets(t *testing.T) {
	t.Parallel()
	values := naming(profiles(t)["ha"])
	var own []object
	for _, name := range []string{"own-users", "own-notes", "own-nats-cluster"} {
		own = append(own, object{Object: &corev1.Secret{
			TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"}, ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
			Data: map[string][]byte{"password": []byte(name + "/password"), "owner-password": []byte(name + "/owner-password")},
		}})
	}
	helm, job := secretData(rendered(t, install{values: values, cluster: own})), described(rendered(t, install{values: values, offline: true}))
	for secret, want := range map[string]string{
		"noteworks-postgres-user-app": "own-users/password", "noteworks-postgres-user-owner": "own-users/owner-password",
		"noteworks-postgres-note-app": "own-notes/password", "noteworks-postgres-note-owner": "own-notes/owner-password",
		"noteworks-nats-cluster": "own-nats-cluster/password",
	} {
		if helm[secret]["password"] != want || job[secret]["password"] != "${"+want+"}" {
			t.Errorf("%s gets %q from Helm and %q from the Job", secret, helm[secret]["password"], job[secret]["password"])
		}
	}
	refused(t, install{values: values, cluster: own[1:]}, "own-users", "create it first")
}

func TestNoValueIsInventedForANamedSecretThatIsStillMissing(t *testing.T) {
	t.Parallel()
	in := install{values: naming(nil)}
	before, after := texts(t, rendered(t, in)), texts(t, rendered(t, in))
	for name := range before {
		if before[name] != after[name] {
			t.Errorf("%s differs: %s", name, difference(before[name], after[name]))
		}
	}
}

func TestArgoCDPrunesNothingThatHelmKeeps(t *testing.T) {
	t.Parallel()
	kept := 0
	check := func(file string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() || !strings.Contains(file, "/templates/") {
			return err
		}
		text, err := os.ReadFile(file)
		keeps := bytes.Count(text, []byte("helm.sh/resource-policy: keep"))
		if keeps != bytes.Count(text, []byte("argocd.argoproj.io/sync-options: Prune=false")) {
			t.Errorf("%s keeps an object only from Helm", file)
		}
		kept += keeps
		return err
	}
	if err := filepath.WalkDir(".", check); err != nil || kept == 0 {
		t.Errorf("%d objects are kept: %v", kept, err)
	}
}
