package charts

import (
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

// secretData returns the contents of a release's Secrets as the API server stores them.
func secretData(r *release) map[string]map[string]string {
	found := map[string]map[string]string{}
	for _, s := range all[*corev1.Secret](r) {
		found[s.Name] = map[string]string{}
		for key, value := range s.Data {
			found[s.Name][key] = string(value)
		}
		maps.Copy(found[s.Name], s.StringData)
	}
	return found
}

// kept changes a release's objects as the API server does: it moves stringData to data.
func kept(r *release) []object {
	objects := slices.Clone(r.objects)
	for i, o := range objects {
		if s, is := o.Object.(*corev1.Secret); is {
			s = s.DeepCopy()
			for key, value := range s.StringData {
				if s.Data == nil {
					s.Data = map[string][]byte{}
				}
				s.Data[key] = []byte(value)
			}
			s.StringData = nil
			objects[i].Object = s
		}
	}
	return objects
}

func TestAnUpgradeChangesNothing(t *testing.T) {
	t.Parallel()
	for name, in := range someInstalls(t) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			first := rendered(t, in)
			in.upgrade, in.cluster = true, kept(first)
			second := rendered(t, in)
			before, after := texts(t, first), texts(t, second)
			for name := range maps.Keys(before) {
				if before[name] != after[name] {
					t.Errorf("%s changed: %s", name, difference(before[name], after[name]))
				}
			}
			if len(before) != len(after) {
				t.Errorf("%d objects before, %d after", len(before), len(after))
			}
		})
	}
}

func TestSecretsOutliveAnUpgradeToAnotherProfile(t *testing.T) {
	t.Parallel()
	first := rendered(t, install{values: profiles(t)["dev"]})
	before := secretData(first)
	delete(before, "noteworks-database")
	if len(before) < 5 {
		t.Fatalf("dev has only %d Secrets", len(before))
	}
	kind := map[string]corev1.SecretType{}
	for _, s := range all[*corev1.Secret](first) {
		kind[s.Name] = s.Type
	}
	for name, values := range profiles(t) {
		t.Run("from dev to "+name, func(t *testing.T) {
			t.Parallel()
			// The manual deletes the StatefulSets, so that their volumes can grow.
			cluster := slices.DeleteFunc(slices.Clone(allowing("cloudnativepg", first)), func(o object) bool {
				return o.kind() == "StatefulSet"
			})
			second := rendered(t, install{values: values, upgrade: true, cluster: cluster})
			after := secretData(second)
			for _, s := range all[*corev1.Secret](second) {
				if was, there := kind[s.Name]; there && was != s.Type {
					t.Errorf("Secret %s changes its type to %s, which is not possible", s.Name, s.Type)
				}
			}
			for secret, data := range before {
				for key, value := range data {
					if now, still := after[secret]; still && passwordIn(now[key]) != passwordIn(value) {
						t.Errorf("Secret %s has a new %s", secret, key)
					}
				}
			}
		})
	}
}

// allowing is kept, after the manual's command that allows another kind of database.
func allowing(kind string, r *release) []object {
	objects := kept(r)
	objects[slices.IndexFunc(objects, hasKindOfDatabase)].meta().GetAnnotations()["noteworks.dev/change-to"] = kind
	return objects
}

func hasKindOfDatabase(o object) bool { return strings.HasSuffix(o.String(), "-database") }

func TestAnUpgradeThatWouldSwapTheDatabaseIsRefusedUnlessItIsAllowed(t *testing.T) {
	t.Parallel()
	own := map[string]any{"database": map[string]any{"existingSecret": "own"}}
	kinds := map[string]map[string]any{
		"single":        {},
		"cloudnativepg": {"postgres": map[string]any{"mode": "cloudnativepg"}},
		"external":      {"postgres": map[string]any{"enabled": false}, "user": copied(own), "note": own},
	}
	for _, values := range kinds {
		set(values, []string{"user", "signingKeys", "existingSecret"}, "keys")
	}
	for _, change := range [][2]string{
		{"single", "cloudnativepg"}, {"cloudnativepg", "single"}, {"single", "external"}, {"external", "single"},
	} {
		first := rendered(t, install{values: kinds[change[0]]})
		next := install{values: kinds[change[1]], upgrade: true, cluster: kept(first)}
		refused(t, next, "an empty one of the kind "+change[1], "Change the kind of database")
		if !slices.Contains(change[:], "external") {
			next.cluster = slices.DeleteFunc(next.cluster, hasKindOfDatabase) // as release 0.4.0 left it
			refused(t, next, "an empty one")
		}
		next.cluster = allowing(change[1], first)
		rendered(t, next)
	}
}

// passwordIn returns the password in a URL, or the whole value if it is no URL.
func passwordIn(value string) string {
	u, err := url.Parse(value)
	if err != nil || u.User == nil {
		return value
	}
	password, _ := u.User.Password()
	return password
}

func TestTwoInstallsHaveNoSecretInCommonAndNothingElseApart(t *testing.T) {
	t.Parallel()
	for name, values := range profiles(t) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			one, other := rendered(t, install{values: values}), rendered(t, install{values: values})
			for secret, data := range secretData(one) {
				for key, value := range data {
					if again := secretData(other)[secret][key]; isPassword(key) && (again == value || len(value) < 24) {
						t.Errorf("%s/%s is not random: %d characters", secret, key, len(value))
					}
				}
			}
			blank(one)
			blank(other)
			before, after := texts(t, one), texts(t, other)
			for name := range maps.Keys(before) {
				if before[name] != after[name] {
					t.Errorf("%s differs: %s", name, difference(before[name], after[name]))
				}
			}
		})
	}
}

func isPassword(key string) bool {
	return key != "email" && key != "username" && key != "user" && key != "kind"
}

// blank removes random values and the checksums of them, which restart pods.
func blank(r *release) {
	for _, s := range all[*corev1.Secret](r) {
		s.Data, s.StringData = nil, nil
	}
	for _, w := range workloads(r) {
		for key := range w.template.Annotations {
			if key == "checksum/passwords" {
				w.template.Annotations[key] = ""
			}
		}
	}
}

func texts(t *testing.T, r *release) map[string]string {
	t.Helper()
	found := map[string]string{}
	for _, o := range r.objects {
		text, err := jsonOf(o)
		if err != nil {
			t.Fatal(err)
		}
		found[o.String()] = text
	}
	return found
}

// difference returns the part in which two texts differ.
func difference(a, b string) string {
	from := 0
	for from < len(a) && from < len(b) && a[from] == b[from] {
		from++
	}
	to := 0
	for to < len(a)-from && to < len(b)-from && a[len(a)-1-to] == b[len(b)-1-to] {
		to++
	}
	around := a[max(0, from-60):from]
	return fmt.Sprintf("…%s[%s] is now [%s]", around, a[from:len(a)-to], b[from:len(b)-to])
}

// Without a role's password or a database's volume the data is lost, so these objects outlive `helm
// uninstall`.
func TestWhatCannotBeMadeAgainIsKept(t *testing.T) {
	t.Parallel()
	for name, values := range profiles(t) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for _, s := range all[*corev1.Secret](rendered(t, install{values: values})) {
				if s.Labels["app.kubernetes.io/name"] == "postgres" && s.Annotations["helm.sh/resource-policy"] != "keep" {
					t.Errorf("Secret %s is deleted with the release, but the volume stays", s.Name)
				}
			}
		})
	}
}
