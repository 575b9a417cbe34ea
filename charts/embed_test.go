package charts

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestEveryFileOfTheChartsIsEmbedded(t *testing.T) {
	t.Parallel()
	for _, chart := range []string{Umbrella, Operator, CRDs} {
		seen := 0
		err := filepath.WalkDir(chart, func(path string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			seen++
			onDisk, err := os.ReadFile(path)
			if err != nil {
				return err
			}
			embedded, err := fs.ReadFile(FS(), filepath.ToSlash(path))
			if err != nil || !bytes.Equal(onDisk, embedded) {
				t.Errorf("%s differs in the embedded files: %v", path, err)
			}
			return nil
		})
		if err != nil || seen == 0 {
			t.Fatalf("%d files of %s: %v", seen, chart, err)
		}
	}
}

// `make images` builds the versions that the charts use by default.
func TestChartsAndImagesHaveOneVersion(t *testing.T) {
	t.Parallel()
	version, err := os.ReadFile("../VERSION")
	if err != nil {
		t.Fatal(err)
	}
	for _, dir := range []string{Umbrella, Umbrella + "/charts/user", Umbrella + "/charts/note", Umbrella + "/charts/gateway", Operator, CRDs} {
		c, err := Load(dir)
		if err != nil {
			t.Fatal(err)
		}
		if want := strings.TrimSpace(string(version)); c.Metadata.AppVersion != want {
			t.Errorf("%s has the appVersion %s, want %s", dir, c.Metadata.AppVersion, want)
		}
	}
}

func TestTheChartsInstallTheImagesThatDependabotWatches(t *testing.T) {
	t.Parallel()
	watched, err := os.ReadFile("../tools/upstream/Dockerfile")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"postgres", "nats", "jaeger"} {
		c, err := Load(Umbrella + "/charts/" + name)
		if err != nil {
			t.Fatal(err)
		}
		if image := name + ":" + c.Metadata.AppVersion; !strings.Contains(string(watched), image+"\n") {
			t.Errorf("the chart installs %s, and tools/upstream/Dockerfile has another tag", image)
		}
	}
}

func TestAChartThatIsNotThereIsNamed(t *testing.T) {
	t.Parallel()
	if _, err := Load("noteworks/charts/mail"); err == nil || !strings.Contains(err.Error(), "noteworks/charts/mail") {
		t.Fatalf("got %v", err)
	}
}

func TestSubchartsAreOfTheUmbrellasVersion(t *testing.T) {
	t.Parallel()
	whole, err := Load(Umbrella)
	if err != nil {
		t.Fatal(err)
	}
	declared := map[string]string{}
	for _, d := range whole.Metadata.Dependencies {
		declared[d.Name] = d.Version
	}
	for _, sub := range whole.Dependencies() {
		if sub.Metadata.Version != whole.Metadata.Version || declared[sub.Name()] != sub.Metadata.Version {
			t.Errorf("%s is %s, and declared as %q in %s %s", sub.Name(), sub.Metadata.Version, declared[sub.Name()], Umbrella, whole.Metadata.Version)
		}
		delete(declared, sub.Name())
	}
	for name := range declared {
		t.Errorf("%s is declared but missing", name)
	}
}
