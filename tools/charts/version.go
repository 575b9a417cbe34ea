package main

import (
	"os"
	"path/filepath"
	"regexp"

	noteworks "noteworks.dev"
)

// versions writes the file VERSION into all charts and the Compose file. The charts of PostgreSQL, NATS
// and Jaeger keep their appVersion, which is that of their image.
func versions() error {
	const chart, app = `(?m)^( *version: )\S+()$`, `(?m)^(appVersion: ")\S+(")$`
	patterns := map[string][]string{"config/serve/compose.yaml": {`(noteworks/noteworks:)\S+()`, `(images/noteworks-)\S+(\.tar)`}}
	own := []string{
		"noteworks", "noteworks-crds", "noteworks-operator", "noteworks-platform", "user", "note", "gateway",
	}
	for _, name := range own {
		patterns[filepath.Join(folder(name), "Chart.yaml")] = []string{chart, app}
	}
	for _, name := range []string{"postgres", "nats", "jaeger"} {
		patterns[filepath.Join(folder(name), "Chart.yaml")] = []string{chart}
	}
	for file, all := range patterns {
		text, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		for _, pattern := range all {
			text = regexp.MustCompile(pattern).ReplaceAll(text, []byte("${1}"+noteworks.Version()+"${2}"))
		}
		if err := os.WriteFile(file, text, 0o644); err != nil {
			return err
		}
	}
	return nil
}
