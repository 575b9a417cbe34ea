package charts

import (
	"strings"
	"testing"
)

// The CloudNativePG operator refuses a Cluster with two ways to begin.
func TestARecoveredClusterIsNotInitialized(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		bootstrap any
		initdb    bool
	}{
		"a new cluster":                   {nil, true},
		"a new cluster with own settings": {map[string]any{"initdb": map[string]any{"encoding": "UTF8"}}, true},
		"a recovered one":                 {map[string]any{"recovery": map[string]any{"source": "lost"}}, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			spec := map[string]any{}
			if c.bootstrap != nil {
				spec["bootstrap"] = c.bootstrap
			}
			r := rendered(t, install{values: map[string]any{"postgres": map[string]any{"mode": "cloudnativepg", "cloudnativepg": map[string]any{"spec": spec}}}})
			cluster, found := named[*cnpgCluster](r, "noteworks-postgres")
			if !found || len(r.refused) > 0 {
				t.Fatalf("there is no Cluster, or a wrong one: %v", r.refused)
			}
			begins := cluster.Spec.Bootstrap
			if begins == nil || (begins.InitDB != nil) != c.initdb || (begins.Recovery != nil) == c.initdb {
				t.Fatalf("it begins with %+v", begins)
			}
			if c.initdb && (begins.InitDB.DataChecksums == nil || !*begins.InitDB.DataChecksums) {
				t.Error("its data has no checksums")
			}
		})
	}
}

// CloudNativePG finds that an empty list differs from its pods', and replaces them for ever.
func TestAClusterHasNoEmptyPlacement(t *testing.T) {
	t.Parallel()
	r := rendered(t, install{values: map[string]any{"postgres": map[string]any{"mode": "cloudnativepg"}}})
	cluster, found := named[*cnpgCluster](r, "noteworks-postgres")
	if !found {
		t.Fatal("there is no Cluster")
	}
	if affinity := cluster.Spec.Affinity; affinity.Tolerations != nil || affinity.NodeSelector != nil {
		t.Errorf("the affinity is %#v", affinity)
	}
}

// CloudNativePG's default is the latest major version, into which no backup of ours can be loaded.
func TestAClusterNamesItsImageAndKeepsTheOneThatRuns(t *testing.T) {
	t.Parallel()
	const mode = "postgres.mode=cloudnativepg"
	first := rendered(t, install{values: parsed(t, mode)})
	running, _ := named[*cnpgCluster](first, "noteworks-postgres")
	if !strings.Contains(running.Spec.ImageName, "/postgresql:18.") {
		t.Errorf("a new one has the image %q", running.Spec.ImageName)
	}
	running.Spec.ImageName = "postgresql:17.2"
	for set, want := range map[string]string{
		mode: "postgresql:17.2", mode + ",postgres.cloudnativepg.imageName=postgresql:17.9": "postgresql:17.9",
	} {
		next := rendered(t, install{values: parsed(t, set), cluster: first.objects, upgrade: true})
		if cluster, _ := named[*cnpgCluster](next, "noteworks-postgres"); cluster.Spec.ImageName != want {
			t.Errorf("%s: the image is %q, want %q", set, cluster.Spec.ImageName, want)
		}
	}
}
