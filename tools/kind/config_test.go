// Package kind_test checks kind-config.yaml, since kind itself needs Docker.
package kind_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kind/pkg/apis/config/v1alpha4"
)

const root = "../.."

func read(t *testing.T, name string) []byte {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, name))
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func TestKindTakesItsConfigurationAndMapsThePortOfTheGateway(t *testing.T) {
	t.Parallel()
	var c v1alpha4.Cluster
	decoder := yaml.NewDecoder(bytes.NewReader(read(t, "kind-config.yaml")))
	decoder.KnownFields(true) // as kind does
	if err := decoder.Decode(&c); err != nil {
		t.Fatal(err)
	}
	if c.Kind != "Cluster" || c.APIVersion != "kind.x-k8s.io/v1alpha4" || c.Name != "noteworks" || c.Nodes[0].Image != "" {
		t.Errorf("kind's cluster is %+v; want one with the image of the installed kind", c)
	}
	for _, m := range c.Nodes[0].ExtraMounts {
		if !strings.Contains(c.ContainerdConfigPatches[0], strconv.Quote(m.ContainerPath)) {
			t.Errorf("containerd does not look into %s", m.ContainerPath)
		}
		if _, err := os.Stat(filepath.Join(root, m.HostPath)); err != nil {
			t.Errorf("kind mounts %s: %v", m.HostPath, err)
		}
	}
	app := c.Nodes[0].ExtraPortMappings[0]
	for file, want := range map[string]string{
		"charts/noteworks-platform/values-kind.yaml": fmt.Sprint("nodePort: ", app.ContainerPort),

		"Tiltfile": fmt.Sprint("APP = 'http://localhost:", app.HostPort),
	} {
		if !bytes.Contains(read(t, file), []byte(want)) {
			t.Errorf("%s does not have %s", file, want)
		}
	}
}
