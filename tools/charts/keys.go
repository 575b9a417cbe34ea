package main

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// A tree has a tree for each key with fixed keys below it, and true for all others.
type tree = map[string]any

// keys writes the values of the stack, with the settings that each program reads.
func keys() error {
	stack, err := keysOf(umbrella)
	if err != nil {
		return err
	}
	for _, chart := range []string{"user", "note", "gateway", "nats", "postgres", "jaeger"} {
		own, err := keysOf(folder(chart))
		if err != nil {
			return err
		}
		own["global"] = true
		stack[chart] = own
	}
	settings := tree{}
	for _, service := range []string{"user", "note", "gateway"} {
		folder := "services/" + service
		read, err := settingsIn("services/telemetry", "services/internal/*", folder+"/server", folder+"/internal/*")
		if err != nil {
			return err
		}
		settings[service] = tree{"settings": read}
		own, _ := stack[service].(tree)
		own["settings"] = read
	}
	own, err := settingsIn("services/telemetry", "operator/server")
	if err != nil {
		return err
	}
	if err := writeKeys(umbrella, settings); err != nil {
		return err
	}
	return writeKeys(operator, tree{"settings": own, "stack": stack})
}

func writeKeys(chart string, all tree) error {
	text, err := json.MarshalIndent(all, "", " ")
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(chart, "files", "keys.json"), append(text, '\n'), 0o644)
}

func keysOf(chart string) (tree, error) {
	text, err := os.ReadFile(filepath.Join(chart, "values.schema.json"))
	if err != nil {
		return nil, err
	}
	var root tree
	if err := json.Unmarshal(text, &root); err != nil {
		return nil, err
	}
	all, _ := keysBelow(root, root).(tree)
	return all, nil
}

func keysBelow(schema, root tree) any {
	for schema["$ref"] != nil {
		ref, _ := schema["$ref"].(string)
		schema = root
		for key := range strings.SplitSeq(strings.TrimPrefix(ref, "#/"), "/") {
			schema, _ = schema[key].(tree)
		}
	}
	properties, _ := schema["properties"].(tree)
	if len(properties) == 0 || schema["additionalProperties"] != false {
		return true
	}
	all := tree{}
	for key, property := range properties {
		inner, _ := property.(tree)
		all[key] = keysBelow(inner, root)
	}
	return all
}

// settingsIn returns the variables that the Go packages in these folders read.
func settingsIn(patterns ...string) (tree, error) {
	all := tree{}
	for _, pattern := range patterns {
		files, err := filepath.Glob(pattern + "/*.go")
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			if strings.HasSuffix(file, "_test.go") {
				continue
			}
			source, err := os.ReadFile(file)
			if err != nil {
				return nil, err
			}
			maps.Copy(all, settingsOf(string(source)))
		}
	}
	return all, nil
}

var settingTag = regexp.MustCompile(`env(Prefix)?:"([A-Z0-9_]+)`)

func settingsOf(source string) tree {
	all := tree{}
	for _, tag := range settingTag.FindAllStringSubmatch(source, -1) {
		suffixes := []string{""}
		if tag[1] != "" { // of the client of another service
			suffixes = []string{"URL", "TOKEN", "TIMEOUT"}
		}
		for _, suffix := range suffixes {
			all[tag[2]+suffix] = true
		}
	}
	return all
}
