package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"helm.sh/helm/v4/pkg/chart/common"
	"sigs.k8s.io/yaml"
)

// profiles writes the profiles of the chart noteworks-platform.
func profiles() error {
	for _, file := range []string{"values-dev.yaml", "values-small.yaml", "values-ha.yaml"} {
		if err := profile(file); err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
	}
	return nil
}

// profile nests the stack's and the operator's profile below their charts' names. The stack's global
// values stay at the top.
func profile(file string) error {
	stack, err := common.ReadValuesFile(filepath.Join(umbrella, file))
	if err != nil {
		return err
	}
	values := map[string]any{"global": stack["global"], filepath.Base(umbrella): stack}
	delete(stack, "global")

	own, err := common.ReadValuesFile(filepath.Join(operator, file))
	if err == nil {
		values[filepath.Base(operator)] = own
	} else if !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	text, err := yaml.Marshal(values)
	if err != nil {
		return err
	}
	text = fmt.Appendf(nil, "%s# %s/%s explains this profile.\n%s", origin, umbrella, file, text)
	return os.WriteFile(filepath.Join(platform, file), text, 0o644)
}
