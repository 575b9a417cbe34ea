package merge_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	"noteworks.dev/services/note/internal/merge/mergetest"
)

// score counts what a way to merge does to real edits. Of each pair, the second is after accepting all conflicts.
type score struct {
	clean         int
	lost, doubled [2]int
	took          time.Duration
}

func (s *score) add(c *mergetest.Case, isClean bool, took time.Duration, texts ...string) {
	count := func(is bool, n *int) {
		if is {
			*n++
		}
	}
	count(isClean, &s.clean)
	for i, text := range texts {
		count(c.LostWord(text) != "", &s.lost[i])
		count(c.DoubledText(text) != "", &s.doubled[i])
	}
	s.took += took
}

// BenchmarkRealEdits is `make bench-merge`.
// It takes the Markdown files that both parents of a merge commit changed. A word is lost if both sides have it and
// the result does not. Text is doubled if a sentence or line of 30 letters is there more often than the sides
// explain. For git, a conflict counts with the saved side, and after accepting with the late one.
func BenchmarkRealEdits(b *testing.B) {
	var cases []mergetest.Case
	for repository := range strings.FieldsSeq(os.Getenv("REPOS")) {
		more, err := mergetest.RealEdits(b.Context(), repository)
		if err != nil {
			b.Fatal(err)
		}
		cases = append(cases, more...)
	}
	if len(cases) == 0 {
		b.Fatal("REPOS should name Git folders in which both parents of a merge have changed a Markdown file")
	}
	compareWithGit(b, cases)
}

func compareWithGit(b *testing.B, cases []mergetest.Case) {
	b.Helper()
	var ours, gits score
	folder := b.TempDir()
	for _, c := range cases {
		began := time.Now()
		r := mustMerge(c.Base, c.Late, c.Saved)
		ours.add(&c, len(r.Conflicts) == 0, time.Since(began), r.Text, accepted(b, r))

		began = time.Now()
		text, all, isClean, err := c.MergeByGit(b.Context(), folder)
		if err != nil {
			b.Fatal(err)
		}
		gits.add(&c, isClean, time.Since(began), text, all)
	}
	table := tabwriter.NewWriter(b.Output(), 0, 0, 2, ' ', tabwriter.AlignRight)
	_, _ = fmt.Fprintf(table, "%d edits\tclean\tlose a word\tafter accepting\tdouble text\tafter accepting\teach\t\n",
		len(cases))
	for i, s := range []score{ours, gits} {
		each := (s.took / time.Duration(len(cases))).Round(10 * time.Microsecond)
		_, _ = fmt.Fprintf(table, "%s\t%d\t%d\t%d\t%d\t%d\t%v\t\n", []string{"Noteworks", "git merge-file"}[i],
			s.clean, s.lost[0], s.lost[1], s.doubled[0], s.doubled[1], each)
	}
	if err := table.Flush(); err != nil {
		b.Fatal(err)
	}
}
