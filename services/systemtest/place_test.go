package systemtest

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"noteworks.dev/services/internal/testing/s3test"
	"noteworks.dev/services/noteworks/cli"
	"noteworks.dev/test/testenv"
)

func TestArchivesAreKeptInAFolderOrABucket(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it needs an S3 server")
	w := startWorld(t, nil)
	ann := w.owner()
	n, err := ann.Create(w.ctx(), "Plan", "text")
	w.must(err)
	w.upload(ann, n.ID, "a.txt", strings.Repeat("long ", 200_000))
	bucket, options, _ := strings.Cut(s3test.Start(t), "?")
	folder := filepath.Join(t.TempDir(), "backups")
	for _, place := range [][2]string{{"file://" + folder, ""}, {bucket + "/team", "?" + options}} {
		to := newRestoreTarget(t)
		slug := to.slug
		at := func(day string) string { return place[0] + "/plan/202612" + day + "T030000Z.zip" + place[1] }
		requireSaid(w, w.command("backup", place[0]+"/plan/mine.zip"+place[1]), "is complete")
		for _, day := range []string{"22", "23", "24"} {
			requireSaid(w, w.command("backup", at(day), "--keep", "2"), "is complete")
		}
		for day, want := range map[string]int{"22": 1, "23": 0, "24": 0} {
			var out, complaint bytes.Buffer
			if status := cli.Run(w.ctx(), []string{"archive", "verify", at(day)}, &out, &complaint); status != want {
				t.Errorf("%s of December: status %d, %s", day, status, &complaint)
			}
		}
		requireSaid(w, w.command("archive", "verify", place[0]+"/plan/mine.zip"+place[1]), "is complete") // its name is no time
		requireSaid(to, to.command("restore", at("24"), "--workspace", slug, "--compare"), "has everything of")
		requireSaid(to, to.command("restore", at("24"), "--workspace", slug, "--if-new"), "Nothing has changed")
		requireSaid(to, to.command("restore", at("24"), "--workspace", slug, "--if-new", "--compare"), "has everything of")
	}
	info, err := os.Stat(filepath.Join(folder, "plan", "20261224T030000Z.zip"))
	if w.must(err); info.Mode().Perm() != 0o600 {
		t.Errorf("others can read an archive: %s", info.Mode())
	}
}
