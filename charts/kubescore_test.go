package charts

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os/exec"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"

	"noteworks.dev/test/testenv"
)

// An excuse is an accepted finding of kube-score for one chart's objects.
type excuse struct {
	check, kind, chart string // "" matches any
	because            string
}

func excuses() []excuse {
	return []excuse{
		{"container-image-pull-policy", "", "", "Always would ask the registry at each start; our tags never change, and a pod must start without the registry"},
		{"container-security-context-user-group-id", "StatefulSet", "postgres", "999 is the account that owns the files in the official image"},
		{"networkpolicy-targets-pod", "NetworkPolicy", "postgres", "CloudNativePG creates the pods, which kube-score cannot know"},
	}
}

type scored struct {
	Meta struct {
		Name      string            `json:"name"`
		Namespace string            `json:"namespace"`
		Labels    map[string]string `json:"labels"`
	} `json:"object_meta"`
	Type struct {
		Kind string `json:"kind"`
	} `json:"type_meta"`
	Checks []struct {
		Check struct {
			ID string `json:"id"`
		} `json:"check"`
		Grade    int  `json:"grade"`
		Skipped  bool `json:"skipped"`
		Comments []struct {
			Path        string `json:"path"`
			Summary     string `json:"summary"`
			Description string `json:"description"`
		} `json:"comments"`
	} `json:"checks"`
}

const critical = 1 // kube-score's grades: 1 critical, 5 warning, 7 almost, 10 ok

// score runs kube-score once for all releases, each in its own namespace, and returns the critical
// findings of each. kube-score has its own module, because it does not compile with the charts'
// version of client-go.
func score(t *testing.T, releases map[string]*release) map[string][]string {
	t.Helper()
	testenv.Long(t, "it needs kube-score")
	var input bytes.Buffer
	inNamespace := map[string]string{}
	for i, name := range slices.Sorted(maps.Keys(releases)) {
		place := fmt.Sprintf("release-%d", i)
		inNamespace[place] = name
		for _, o := range releases[name].objects {
			o := object{o.template, o.DeepCopyObject()}
			o.meta().SetNamespace(place)
			text, err := yaml.Marshal(o.Object)
			if err != nil {
				t.Fatal(err)
			}
			fmt.Fprintf(&input, "---\n%s", text)
		}
	}
	command := exec.CommandContext(t.Context(), "go", "tool", "kube-score", "score", "--output-format=json", "--kubernetes-version=v1.37", "-")
	command.Dir = "../tools/kubescore"
	command.Stdin = &input
	var output, said bytes.Buffer
	command.Stdout, command.Stderr = &output, &said
	failed := command.Run() // the exit code is 1 if something is critical
	var objects []scored
	if err := json.Unmarshal(output.Bytes(), &objects); err != nil || len(objects) == 0 {
		t.Fatalf("kube-score: %v, %v, %d objects\n%s", failed, err, len(objects), said.String())
	}
	found := map[string][]string{}
	for _, o := range objects {
		for _, c := range o.Checks {
			if c.Skipped || c.Grade != critical {
				continue
			}
			if slices.ContainsFunc(excuses(), func(e excuse) bool {
				return e.check == c.Check.ID && (e.kind == "" || e.kind == o.Type.Kind) && (e.chart == "" || e.chart == o.Meta.Labels["app.kubernetes.io/component"])
			}) {
				continue
			}
			for _, comment := range c.Comments {
				release := inNamespace[o.Meta.Namespace]
				found[release] = append(found[release], fmt.Sprintf("%s %s: %s: %s %s", o.Type.Kind, o.Meta.Name, c.Check.ID, comment.Path, comment.Summary))
			}
		}
	}
	return found
}

func TestKubeScoreFindsNothingCriticalInAnyProfile(t *testing.T) {
	t.Parallel()
	releases := map[string]*release{}
	for name, in := range installs(t) {
		releases[name] = rendered(t, in)
	}
	for name, faults := range score(t, releases) {
		t.Errorf("%s:\n\t%s", name, strings.Join(faults, "\n\t"))
	}
}

// Checks that an excuse applies only to its own check, kind and chart.
func TestKubeScoreIsHeard(t *testing.T) {
	t.Parallel()
	r := rendered(t, install{})
	note, found := named[*appsv1.Deployment](r, "noteworks-note")
	if !found {
		t.Fatal("the release has no such deployment")
	}
	pod := &note.Spec.Template.Spec
	pod.Containers[0].Resources.Limits = nil
	pod.SecurityContext.RunAsUser, pod.Containers[0].SecurityContext.RunAsUser = ptr.To[int64](999), nil
	heard := strings.Join(score(t, map[string]*release{"broken": r})["broken"], "\n")
	for _, check := range []string{"container-resources", "container-security-context-user-group-id"} {
		if !strings.Contains(heard, "noteworks-note: "+check) {
			t.Errorf("%s is missing in: %s", check, heard)
		}
	}
}
