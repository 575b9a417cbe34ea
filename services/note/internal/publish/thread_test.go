package publish

import (
	"testing"
	"time"

	"noteworks.dev/services/note/internal/thread"
)

func TestACommentFromBeforeTheUpgradeShowsOnlyThroughAnOlderLinkOfItsNote(t *testing.T) {
	t.Parallel()
	written := time.Now()
	old := &thread.Thread{Comments: []thread.Comment{{CreatedAt: written}}}
	for name, c := range map[string]struct {
		link Link
		want int
	}{
		"an older link":          {Link{Note: "menu", CreatedAt: written.Add(-time.Second)}, 1},
		"a newer link":           {Link{Note: "menu", CreatedAt: written.Add(time.Second)}, 0},
		"an older link above":    {Link{Note: "top", CreatedAt: written.Add(-time.Second)}, 0},
		"a link of unknown time": {Link{Note: "menu"}, 0},
	} {
		if got := c.link.comments("menu", old); len(got) != c.want {
			t.Errorf("%s shows %d comments", name, len(got))
		}
	}
}
