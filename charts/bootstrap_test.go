package charts

import "testing"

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
