package plan

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
)

// listing takes the newest file first.
func listing(files string) *v1alpha1.Archives {
	list := &v1alpha1.Archives{}
	for i, word := range strings.Fields(files) {
		a := v1alpha1.Archive{Name: "acme/1-" + word + ".zip", Time: metav1.Unix(int64(100-i), 0), DataID: "d"}
		switch word {
		case "failed":
			list.Error = "timeout"
			continue
		case "more":
			list.Omitted = 1
			continue
		case "deleted":
			list.DeletedAt = &a.Time
			continue
		case "unreadable":
			a.DataID, a.Error = "", "access denied"
		case "other":
			a.DataID = "x"
		case "ours", "theirs":
			a.Installation, list.Installation = word, "ours"
		}
		list.Items = append(list.Items, a)
	}
	return list
}

func TestWhatAFolderMeans(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ files, dataID, want string }{
		{"", "", "nothing"},
		{"new old", "", "new"},
		{"failed", "", "unknown"},
		{"unreadable", "", "unknown"},
		{"unreadable old", "d", "unknown"},
		{"new unreadable", "", "new"},
		{"other unreadable old", "d", "unknown"},
		{"other old", "d", "old"},
		{"other old", "", "other"},
		{"other", "d", "nothing"},
		{"other more", "d", "unknown"},
		{"before-recovery old", "", "unknown"},
		{"before-recovery old", "d", "unknown"},
		{"after-recovery before-recovery old", "", "after-recovery"},
		{"theirs theirs", "", "theirs"},
		{"ours theirs", "d", "ours"},
		{"theirs ours", "d", "unknown"},
		{"ours theirs ours", "d", "unknown"},
		{"deleted last", "", "deleted on purpose"},
		{"deleted unreadable", "", "deleted on purpose"},
		{"deleted before-recovery", "", "deleted on purpose"},
		{"unreadable deleted old", "", "unknown"},
		{"new deleted old", "", "new"},
		{"deleted last", "d", "last"}, // it was recovered from that archive
	} {
		folder := FolderOf(listing(c.files), c.dataID)
		got := string(folder.Meaning)
		if folder.Meaning == Recoverable {
			got = strings.TrimSuffix(strings.TrimPrefix(folder.Archive.Name, "acme/1-"), ".zip")
		}
		if got != c.want {
			t.Errorf("%q for the data %q: %s, want %s", c.files, c.dataID, got, c.want)
		}
	}
}
