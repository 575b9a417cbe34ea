package released

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

// narrower lists what the schema `then` accepts and `now` does not, as far as the keywords that we use tell.
func narrower(path string, then, now map[string]any) []string {
	var found []string
	fault := func(format string, args ...any) { found = append(found, path+": "+fmt.Sprintf(format, args...)) }
	properties, known := object(then, "properties"), object(now, "properties")
	for _, name := range slices.Sorted(maps.Keys(properties)) {
		if known[name] == nil {
			fault("%s is gone", name)
			continue
		}
		found = append(found, narrower(path+"."+name, object(properties, name), object(known, name))...)
	}
	for _, keyword := range []string{"items", "additionalProperties"} {
		if before := object(then, keyword); before != nil {
			found = append(found, narrower(path+"."+keyword, before, object(now, keyword))...)
		}
	}
	if closed := now["additionalProperties"] == false; closed && then["additionalProperties"] != false {
		fault("other properties are refused")
	}
	for _, name := range words(now["required"]) {
		if !slices.Contains(words(then["required"]), name) {
			fault("%s is required", name)
		}
	}
	for _, keyword := range []string{"type", "enum"} {
		allowed := words(now[keyword])
		if len(allowed) == 0 {
			continue
		}
		before := words(then[keyword])
		if len(before) == 0 {
			fault("its %s has to be one of %v", keyword, allowed)
		}
		for _, value := range before {
			if !slices.Contains(allowed, value) && (value != "integer" || !slices.Contains(allowed, "number")) {
				fault("the %s %s is refused", keyword, value)
			}
		}
	}
	for _, keyword := range []string{"maximum", "maxLength", "maxItems", "maxProperties"} {
		if most, limited := now[keyword].(float64); limited {
			if before, was := then[keyword].(float64); !was || most < before {
				fault("%s is %v", keyword, most)
			}
		}
	}
	for _, keyword := range []string{"minimum", "minLength", "minItems", "minProperties"} {
		if least, limited := now[keyword].(float64); limited {
			if before, was := then[keyword].(float64); !was || least > before {
				fault("%s is %v", keyword, least)
			}
		}
	}
	// Whether one pattern or rule allows what another did cannot be told: a change of one has to be looked at.
	// Only a pattern that ends with the earlier one as an alternative is certain.
	hasAlternative := strings.HasSuffix(fmt.Sprint(now["pattern"]), fmt.Sprint("$|", then["pattern"]))
	for _, keyword := range []string{"pattern", "format", "const", "not", "oneOf", "anyOf", "allOf"} {
		if keyword == "pattern" && hasAlternative {
			continue
		}
		if rule := now[keyword]; rule != nil && !reflect.DeepEqual(rule, then[keyword]) {
			fault("%s has changed to %v", keyword, rule)
		}
	}
	for _, rule := range rules(now) {
		reviewed := aboutAMove(rule) || aboutASwap(rule)
		if !amongOrWider(rule, rules(then)) && !aboutNew(rule, object(then, "properties")) && !reviewed {
			fault("it has to hold that %s", rule)
		}
	}
	return found
}

// amongOrWider reports whether a rule is an earlier one, perhaps with further alternatives.
func amongOrWider(rule string, then []string) bool {
	return slices.ContainsFunc(then, func(before string) bool { return rule == before || strings.HasPrefix(rule, before+" || ") })
}

// aboutAMove reports whether a rule can only refuse a change of spec.isolation, which the releases refused anyway.
// The second one needs an old object with spec.dedicated, which was Dedicated, and a new one that is not.
func aboutAMove(rule string) bool {
	return amongOrWider(rule, []string{
		"self.spec.isolation == oldSelf.spec.isolation",
		"self.spec.isolation == 'Dedicated' || has(self.spec.dedicated) || !has(oldSelf.spec.dedicated)",
	})
}

// aboutASwap reports whether a rule can only refuse another kind of database. That corrects a wrong result: the
// releases accepted it, and opened an empty workspace.
func aboutASwap(rule string) bool {
	const kind = "(!has(self.spec.dedicated) ? 0 : has(self.spec.dedicated.postgres) ? 1 : " +
		"has(self.spec.dedicated.profile) && self.spec.dedicated.profile == 'ha' ? 2 : 0)"
	return strings.HasSuffix(rule, " || "+kind+" == "+strings.ReplaceAll(kind, "self", "oldSelf"))
}

// aboutNew reports whether a rule only applies to objects with a property that was not there.
func aboutNew(rule string, then map[string]any) bool {
	rest, is := strings.CutPrefix(rule, "!has(self.")
	name, _, closed := strings.Cut(rest, ") || ")
	return is && closed && then[name] == nil
}

// rules are those of a custom resource that the API server checks.
func rules(schema map[string]any) []string {
	var all []string
	list, _ := schema["x-kubernetes-validations"].([]any)
	for _, item := range list {
		rule, _ := item.(map[string]any)
		all = append(all, fmt.Sprint(rule["rule"]))
	}
	return all
}

func object(parent map[string]any, key string) map[string]any {
	child, _ := parent[key].(map[string]any)
	return child
}

// words is a keyword that may be one word or several.
func words(v any) []string {
	switch v := v.(type) {
	case string:
		return []string{v}
	case []any:
		var all []string
		for _, item := range v {
			all = append(all, fmt.Sprint(item))
		}
		return all
	}
	return nil
}

func TestNarrowerFindsWhatBreaksAReleasedFile(t *testing.T) {
	t.Parallel()
	then := `{"type": "object", "properties": {"size": {"type": "integer", "maximum": 9}, "kind": {"enum": ["a", "b"]}, "name": {"type": "string"}}}`
	for now, want := range map[string]string{
		then: "",
		`{"properties": {"size": {"type": "number", "maximum": 10}, "kind": {"enum": ["a", "b", "c"]}, "name": {}, "new": {}}}`:       "",
		strings.Replace(then, `"type": "object"`, `"x-kubernetes-validations": [{"rule": "!has(self.new) || self.new == 1"}]`, 1):     "",
		strings.Replace(then, `"type": "object"`, `"x-kubernetes-validations": [{"rule": "!has(self.name) || self.name == 'a'"}]`, 1): "it has to hold",
		strings.Replace(then, `"size"`, `"sizes"`, 1):                                "size is gone",
		strings.Replace(then, `9`, `8`, 1):                                           "maximum is 8",
		strings.Replace(then, `"a", `, ``, 1):                                        "the enum a is refused",
		strings.Replace(then, `"string"`, `"integer"`, 1):                            "the type string is refused",
		strings.Replace(then, `"string"`, `"string", "pattern": "^a"`, 1):            "pattern has changed",
		strings.Replace(then, `"type": "object"`, `"required": ["name"]`, 1):         "name is required",
		strings.Replace(then, `"type": "object"`, `"additionalProperties":false`, 1): "other properties are refused",
	} {
		got := strings.Join(narrower("", parsed(t, []byte(then)), parsed(t, []byte(now))), "\n")
		if want == "" && got != "" || !strings.Contains(got, want) {
			t.Errorf("of %s it says %q, not %q", now, got, want)
		}
	}
}

func parsed(t *testing.T, text []byte) map[string]any {
	t.Helper()
	var v map[string]any
	if err := yaml.Unmarshal(text, &v); err != nil { // JSON is YAML
		t.Fatal(err)
	}
	return v
}

func read(t *testing.T, path string) map[string]any {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return parsed(t, text)
}

func TestReleasedCustomResourcesAreStillValid(t *testing.T) {
	t.Parallel()
	release := latest(t)
	files, err := os.ReadDir(filepath.Join(release, "crd"))
	must(t, err)
	for _, file := range files {
		then, now := versions(t, filepath.Join(release, "crd", file.Name())), versions(t, filepath.Join(repository, "config/crd", file.Name()))
		for name, schema := range then {
			if now[name] == nil {
				t.Errorf("%s: version %s is gone", file.Name(), name)
			}
			for _, fault := range narrower(name, schema, now[name]) {
				t.Errorf("%s: %s", file.Name(), fault)
			}
		}
	}
}

// versions are the schemas of a custom resource, by version.
func versions(t *testing.T, path string) map[string]map[string]any {
	t.Helper()
	all := map[string]map[string]any{}
	list, _ := object(read(t, path), "spec")["versions"].([]any)
	for _, item := range list {
		version, _ := item.(map[string]any)
		all[fmt.Sprint(version["name"])] = object(object(version, "schema"), "openAPIV3Schema")
	}
	if len(all) == 0 {
		t.Fatalf("%s has no version", path)
	}
	return all
}

func TestReleasedValuesAreStillValidForTheCharts(t *testing.T) {
	t.Parallel()
	release := latest(t)
	var charts int
	err := fs.WalkDir(os.DirFS(release), "charts", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Base(path) != "values.schema.json" {
			return err
		}
		charts++
		for _, fault := range narrower(filepath.Dir(path), whole(t, filepath.Join(release, path)), whole(t, filepath.Join(repository, path))) {
			t.Error(fault)
		}
		return nil
	})
	if err != nil || charts == 0 {
		t.Fatalf("%d charts were compared, error %v", charts, err)
	}
}

// whole is a schema with its references put in, so that moving a definition is no change.
func whole(t *testing.T, path string) map[string]any {
	t.Helper()
	schema := readJSON[map[string]any](t, path)
	resolved, _ := resolve(schema, schema).(map[string]any)
	return resolved
}

func resolve(top map[string]any, v any) any {
	switch v := v.(type) {
	case []any:
		all := make([]any, len(v))
		for i := range v {
			all[i] = resolve(top, v[i])
		}
		return all
	case map[string]any:
		all := map[string]any{}
		if ref, is := v["$ref"].(string); is {
			target := top
			for part := range strings.SplitSeq(strings.TrimPrefix(ref, "#/"), "/") {
				target = object(target, part)
			}
			merged, _ := resolve(top, target).(map[string]any)
			maps.Copy(all, merged)
		}
		for key, value := range v {
			if key != "$ref" && key != "$defs" && key != "description" {
				all[key] = resolve(top, value)
			}
		}
		return all
	}
	return v
}
