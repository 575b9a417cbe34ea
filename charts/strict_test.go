package charts

import (
	"testing"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"
	"helm.sh/helm/v4/pkg/engine"
)

// Finds values in templates that are missing in values.yaml. They are misspelt, and Helm would
// silently render nothing.
func TestTemplatesReadOnlyValuesThatThereAre(t *testing.T) {
	t.Parallel()
	for name, in := range someInstalls(t) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if in.chart == "" {
				in.chart = Umbrella
			}
			loaded, err := Load(in.chart)
			if err != nil {
				t.Fatal(err)
			}
			values := copied(in.values)
			if err := chartutil.ProcessDependencies(loaded, values); err != nil {
				t.Fatal(err)
			}
			top, err := util.ToRenderValues(loaded, values, common.ReleaseOptions{Name: "noteworks", Namespace: namespace, IsInstall: true}, nil)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := (engine.Engine{Strict: true}).RenderWithContext(t.Context(), loaded, top); err != nil {
				t.Error(err)
			}
		})
	}
}

func TestDocumentsAreReadStrictly(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"an unknown field":          "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndatas: {}\n",
		"a field twice":             "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: b}\ndata: {a: c}\n",
		"a number where text goes":  "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: 1}\n",
		"a kind that nobody knows":  "apiVersion: v1\nkind: ConfigMaps\nmetadata: {name: a}\n",
		"an old version of a kind":  "apiVersion: policy/v1beta9\nkind: PodDisruptionBudget\nmetadata: {name: a}\n",
		"an unknown database field": "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: a}\nspec: {instances: 3, instance: 1}\n",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := &release{}
			if err := r.decode(types(), "a.yaml", text); err == nil && len(r.refused) == 0 {
				t.Errorf("it was taken: %v", r.objects)
			}
		})
	}
}
