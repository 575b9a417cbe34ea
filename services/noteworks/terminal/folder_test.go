package terminal

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"testing"
)

type texts = map[string]string

func TestPullPutsALocalChangeAsideOnceAndGoesOn(t *testing.T) {
	t.Parallel()
	const plan = "Team/Plan.md"
	edit := func(dir string) error { return os.WriteFile(filepath.Join(dir, plan), []byte("mine"), 0o600) }
	for name, c := range map[string]struct {
		change func(dir string) error
		export texts
		aside  string // the file that has "mine" afterwards, below the new place
	}{
		"the note has changed, too": {edit, texts{plan: "second"}, "."},
		"the note is unchanged":     {edit, texts{plan: "first"}, "."},
		"the note is gone":          {edit, texts{"Other.md": "other"}, "."},
		"the list of 0.8.0 has no hashes": {func(dir string) error {
			must(t, edit(dir))
			return os.WriteFile(filepath.Join(dir, listFile), []byte(`{"source":"s","files":["`+plan+`"]}`), 0o600)
		}, texts{plan: "second"}, "."},
		"a folder has taken its place": {func(dir string) error {
			must(t, os.Remove(filepath.Join(dir, plan)))
			must(t, os.Mkdir(filepath.Join(dir, plan), 0o700))
			return os.WriteFile(filepath.Join(dir, plan, "a"), []byte("mine"), 0o600)
		}, texts{plan: "second"}, "a"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			pullInto(t, dir, texts{plan: "draft"})
			if done := pullInto(t, dir, texts{plan: "first"}); len(done.PutAside) > 0 {
				t.Errorf("without a local change: %v", done.PutAside)
			}
			must(t, c.change(dir))

			done := pullInto(t, dir, c.export)
			if len(done.PutAside) != 1 || done.PutAside[0].File != plan {
				t.Fatalf("put aside: %v", done.PutAside)
			}
			want := maps.Clone(c.export)
			want[filepath.Join(done.PutAside[0].To, c.aside)] = "mine"
			if again := pullInto(t, dir, c.export); len(again.PutAside) > 0 || !maps.Equal(textsIn(t, dir), want) {
				t.Errorf("the next pull put aside %v, and left %v", again.PutAside, textsIn(t, dir))
			}
		})
	}
}

func TestPullPutsAsideALocalFileWithTheNameOfANewFolder(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	pullInto(t, dir, texts{"Other.md": "other"})
	must(t, os.WriteFile(filepath.Join(dir, "Plans"), []byte("mine"), 0o600))
	done := pullInto(t, dir, texts{"Plans/2027/May.md": "theirs"})
	if len(done.PutAside) != 1 || textsIn(t, dir)[done.PutAside[0].To] != "mine" {
		t.Errorf("the folder has %v", textsIn(t, dir))
	}
}

func TestAFileThatIsPutAsideReplacesNoEarlierOne(t *testing.T) {
	t.Parallel()
	dir, export := t.TempDir(), texts{"Plan.md": "theirs"}
	pullInto(t, dir, export)
	for _, text := range []string{"one", "two"} {
		must(t, os.WriteFile(filepath.Join(dir, "Plan.md"), []byte(text), 0o600))
		pullInto(t, dir, export)
	}
	if left := textsIn(t, dir); len(left) != 3 {
		t.Errorf("the folder has %v", left)
	}
}

func pullInto(t *testing.T, dir string, export texts) pulled {
	t.Helper()
	var packed bytes.Buffer
	to := zip.NewWriter(&packed)
	for name, text := range export {
		w, err := to.Create(name)
		must(t, err)
		_, err = w.Write([]byte(text))
		must(t, err)
	}
	must(t, to.Close())
	from, err := zip.NewReader(bytes.NewReader(packed.Bytes()), int64(packed.Len()))
	must(t, err)
	f, err := openFolder(dir, "s")
	must(t, err)
	defer func() { _ = f.root.Close() }()
	done, err := f.update(from.File)
	must(t, err)
	return done
}

func textsIn(t *testing.T, dir string) texts {
	t.Helper()
	found := texts{}
	must(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || name == listFile {
			return err
		}
		text, err := os.ReadFile(filepath.Join(dir, name))
		found[name] = string(text)
		return err
	}))
	return found
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
