package charts

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"noteworks.dev/test/testenv"
)

// A flip is a chart with one changed value.
type flip struct {
	chart string // for example "user"; "noteworks" for the umbrella's own values
	path  []string
	to    any
}

func (f flip) String() string { return fmt.Sprintf("%s is %v", strings.Join(f.path, "."), f.to) }

// values returns the flip as values, with the other values that it requires.
func (f flip) values() map[string]any {
	values := map[string]any{}
	f.company(values, alongside())
	set(values, f.path, f.to)
	return values
}

// company adds the values that table requires for this flip, for its key, or for its key in any
// chart.
func (f flip) company(values map[string]any, table map[string]map[string]any) {
	path := strings.Join(f.path, ".")
	for _, entry := range []string{f.chart + ": " + f.String(), f.chart + ": " + path, path} {
		for other, to := range table[entry] {
			set(values, strings.Split(other, "."), to)
		}
	}
}

// inside returns the same values for the chart as a part of the umbrella.
func (f flip) inside() map[string]any {
	values := map[string]any{}
	f.company(values, beyond())
	own, _ := values[f.chart].(map[string]any)
	whole := f.values()
	if own != nil {
		maps.Copy(whole, own)
	}
	values[f.chart] = whole
	return values
}

func set(values map[string]any, path []string, to any) {
	for _, key := range path[:len(path)-1] {
		inner, found := values[key].(map[string]any)
		if !found {
			inner = map[string]any{}
			values[key] = inner
		}
		values = inner
	}
	values[path[len(path)-1]] = to
}

// flips returns one flip for each other valid value of each key. It fails for a key whose schema
// allows no guess.
func flips(t *testing.T, chart string) []flip {
	t.Helper()
	var found []flip
	var walk func(path []string, now map[string]any, s shape)
	walk = func(path []string, now map[string]any, s shape) {
		for _, key := range slices.Sorted(maps.Keys(now)) {
			here := append(slices.Clone(path), key)
			child, known := s.property(key)
			inner, nested := now[key].(map[string]any)
			switch {
			case !known: // TestValuesAndSchemaNameTheSame reports it
			case chart == Umbrella && subchart(path, key) && len(child.properties()) == 0: // the subchart has its own flips
			case nested && len(inner) > 0 && len(child.properties()) > 0:
				walk(here, inner, child)
			default:
				others := child.others(now[key])
				if len(others) == 0 {
					t.Errorf("%s: no value to try; add examples to its schema", strings.Join(here, "."))
				}
				for _, to := range others {
					found = append(found, flip{filepath.Base(chart), here, to})
				}
			}
		}
	}
	loaded, err := Load(chart)
	if err != nil {
		t.Fatal(err)
	}
	walk(nil, plain(t, loaded.Values), shapeOf(t, chart))
	return found
}

// alongside returns the values of the same chart that a flip requires.
func alongside() map[string]map[string]any {
	return map[string]map[string]any{
		"postgres: majorVersion is 14":         {"image.tag": "14.1"},
		"postgres: majorVersion is 19":         {"image.tag": "19.1"},
		"resources.requests.ephemeral-storage": {"resources.limits.ephemeral-storage": "1Gi"},
		"extraVolumes": {"extraVolumeMounts": []any{
			map[string]any{"name": "client", "mountPath": "/etc/client"},
		}},
		"extraVolumeMounts": {"extraVolumes": []any{
			map[string]any{"name": "client", "emptyDir": map[string]any{"sizeLimit": "1Mi"}},
		}},
		"nats.credsKey":                      {"nats.existingSecret": "example"},
		"nats.tls.certKey":                   {"nats.tls.existingSecret": "example"},
		"nats.tls.keyKey":                    {"nats.tls.existingSecret": "example"},
		"resources.requests.memory":          {"resources.limits.memory": "1Gi"},
		"resources.limits.memory":            {"resources.requests.memory": "64Mi"},
		"resources.limits.ephemeral-storage": {"resources.requests.ephemeral-storage": "16Mi"},
		"noteworks-operator: backup.resources.requests.ephemeral-storage": {"backup.resources.limits.ephemeral-storage": "1Gi"},
		"noteworks: jaeger.enabled is false":                              {"global.tracing.endpoint": "http://collector.example.org:4318"},
		"noteworks: nats.enabled is false": {
			"global.nats.url": "nats://nats.example.org:4222", "user.nats.existingSecret": "a", "note.nats.existingSecret": "b", "gateway.nats.existingSecret": "c",
		},
		"noteworks: postgres.enabled is false": {
			"user.database.existingSecret": "users-database", "note.database.existingSecret": "notes-database",
		},
		"user: database.port":                     {"database.existingSecret": "elsewhere"},
		"note: database.port":                     {"database.existingSecret": "elsewhere"},
		"user: database.urlKey is example":        {"database.existingSecret": "example"},
		"user: database.migrateUrlKey is example": {"database.existingSecret": "example"},
		"user: nats.passwordKey is example":       {"nats.existingSecret": "example"},
		"user: smtp.port":                         {"smtp.host": "mail.example.org"},
		"user: smtp.tls":                          {"smtp.host": "mail.example.org"},
		"user: smtp.from":                         {"smtp.host": "mail.example.org"},
		"user: smtp.user":                         {"smtp.host": "mail.example.org", "smtp.existingSecret": "smtp"},
		"user: smtp.existingSecret":               {"smtp.host": "mail.example.org"},
		"user: smtp.passwordKey":                  {"smtp.host": "mail.example.org", "smtp.existingSecret": "smtp"},
		"user: signingKeys.key is example":        {"signingKeys.existingSecret": "example"},
		"user: signIn.oidc.issuer":                {"signIn.oidc.clientId": "noteworks", "signIn.oidc.existingSecret": "oidc"},
		"user: signIn.password is Disabled": {
			"signIn.oidc.issuer": "https://login.example.org", "signIn.oidc.clientId": "noteworks", "signIn.oidc.existingSecret": "oidc",
		},
		"note: database.urlKey is example":            {"database.existingSecret": "example"},
		"note: database.migrateUrlKey is example":     {"database.existingSecret": "example"},
		"note: nats.passwordKey is example":           {"nats.existingSecret": "example"},
		"gateway: nats.passwordKey is example":        {"nats.existingSecret": "example"},
		"noteworks-operator: route.kind is httproute": {"route.parentRefs": []any{map[string]any{"name": "public", "namespace": "infra"}}},
		"jaeger: route.enabled is true": {
			"global.tracing.jaegerUrl": "https://jaeger.example.org", "route.parentRefs": []any{map[string]any{"name": "internal"}},
			"networkPolicy.queryFrom": []any{map[string]any{"namespaceSelector": map[string]any{}}},
		},
		"gateway: route.enabled is true": {"route.parentRefs": []any{map[string]any{"name": "public", "namespace": "infra"}}},
	}
}

// beyond returns the values of the umbrella that a flip in a subchart requires.
func beyond() map[string]map[string]any {
	return map[string]map[string]any{
		"jaeger: route.enabled is true":                     {"global.tracing.jaegerUrl": "https://jaeger.example.org"},
		"nats: enabled is false":                            alongside()["noteworks: nats.enabled is false"],
		"jaeger: enabled is false":                          alongside()["noteworks: jaeger.enabled is false"],
		"postgres: enabled is false":                        alongside()["noteworks: postgres.enabled is false"],
		"user: database.port":                               {"postgres.enabled": false, "note.database.existingSecret": "elsewhere"},
		"note: database.port":                               {"postgres.enabled": false, "user.database.existingSecret": "elsewhere"},
		"postgres: services.user.existingSecret is example": {"user.database.existingSecret": "example"},
		"postgres: services.note.existingSecret is example": {"note.database.existingSecret": "example"},
		"nats: users.user.existingSecret is example":        {"user.nats.existingSecret": "example"},
		"nats: users.note.existingSecret is example":        {"note.nats.existingSecret": "example"},
		"nats: users.gateway.existingSecret is example":     {"gateway.nats.existingSecret": "example"},
	}
}

// choices returns the rules that a flip breaks on purpose. All other rules must hold.
func choices(f flip) []string {
	edges := []string{"network policies state real edges, at both ends"}
	table := map[string][]string{
		"networkPolicy.enabled is false":          edges,
		"podDisruptionBudget.maxUnavailable is 0": {"disruption budgets protect and do not block"},
		// The other service is elsewhere, but still has the rule for incoming connections.
		"upstreams.user": edges, "upstreams.userRpc": edges, "upstreams.note": edges, "user.rpcUrl": edges, "note.rpcUrl": edges,
	}
	return slices.Concat(table[f.String()], table[strings.Join(f.path, ".")])
}

// simple reports whether a flip requires no other values and can be combined with flips of other
// charts.
func (f flip) simple() bool {
	probe := map[string]any{}
	f.company(probe, alongside())
	f.company(probe, beyond())
	names := f.path[len(f.path)-1] == "name" // two objects could get the same name
	return len(probe) == 0 && len(choices(f)) == 0 && !f.renames() && !names && f.path[0] != "enabled"
}

// renames reports whether the flip changes the names of a chart's objects, so that the other charts
// of the umbrella do not find them.
func (f flip) renames() bool { return f.path[0] == "nameOverride" || f.path[0] == "fullnameOverride" }

// together returns sets of flips for the umbrella. Independent flips of different charts are tested
// together.
func together(t *testing.T) [][]flip {
	t.Helper()
	var sets [][]flip
	for _, chart := range subcharts(t) {
		n := 0
		for _, f := range flips(t, chart) {
			switch {
			case f.path[0] == "global": // a value of the umbrella itself
			case !f.simple():
				sets = append(sets, []flip{f})
			default:
				for n < len(sets) && (!sets[n][0].simple() || sets[n][0].chart == f.chart) {
					n++
				}
				if n == len(sets) {
					sets = append(sets, nil)
				}
				sets[n] = append(sets[n], f)
				n++
			}
		}
	}
	return sets
}

// Tests each chart alone, and then the same values in the umbrella, which contains all referenced
// objects.
func TestEachValueChangedStillMakesAGoodRelease(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it renders the charts once for each value")
	var made sync.Map
	t.Run("each", func(t *testing.T) {
		for _, chart := range chartFolders(t) {
			before := immutable(t, rendered(t, install{chart: chart}))
			for _, f := range testenv.Sample(t, flips(t, chart), 4) {
				t.Run(f.chart+"/"+f.String(), func(t *testing.T) {
					t.Parallel()
					r := rendered(t, install{chart: chart, values: f.values()})
					obey(t, r, choices(f)...)
					if !firstOnly(f) && !f.renames() {
						for _, why := range frozen(before, immutable(t, r)) {
							t.Errorf("a helm upgrade to this value would fail: %s", why)
						}
					}
					if len(choices(f)) == 0 && f.String() != "global.assignedIDs is true" { // kube-score wants to see ids
						made.Store(t.Name(), r)
					}
				})
			}
		}
		for _, set := range testenv.Sample(t, together(t), 4) {
			t.Run("in the umbrella/"+sentence(set), func(t *testing.T) {
				t.Parallel()
				if set[0].renames() {
					refused(t, install{values: set[0].inside()}, set[0].chart+"."+set[0].path[0], "find this one by its name")
					return
				}
				values := map[string]any{}
				for _, f := range set {
					maps.Copy(values, f.inside())
				}
				obey(t, rendered(t, install{values: values, valid: true}), choices(set[0])...)
			})
		}
	})
	t.Run("and kube-score finds nothing critical", func(t *testing.T) {
		releases := map[string]*release{}
		made.Range(func(name, r any) bool {
			releases[name.(string)] = r.(*release)
			return true
		})
		for name, faults := range score(t, releases) {
			t.Errorf("%s:\n\t%s", name, strings.Join(faults, "\n\t"))
		}
	})
}

func sentence(set []flip) string {
	var all []string
	for _, f := range set {
		all = append(all, f.chart+"."+f.String())
	}
	return strings.Join(all, ", ")
}
