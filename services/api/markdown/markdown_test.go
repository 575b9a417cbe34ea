package markdown_test

import (
	"maps"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"noteworks.dev/services/api/markdown"
)

const id, otherID = "01900000-0000-7000-8000-00000000000a", "01900000-0000-7000-8000-00000000000b"

func TestRelinkChangesOnlyAddresses(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"[a](</n/ID> 'title') `[a](/n/ID)`":   "[a](<A.md> 'title') `[a](/n/ID)`",
		"[s] [s]\r\n\r\n[s]: /n/ID#top":       "[s] [s]\r\n\r\n[s]: A.md#top",
		"[unused]: /n/ID\n\n    [s]: /n/ID":   "[unused]: A.md\n\n    [s]: /n/ID",
		"[a](https://x.example/notes/n/ID?b)": "[a](A.md)",
		"See https://x.example/n/ID.":         `See [\[A\]](A.md).`,
		"Look!<http://localhost:8080/n/ID>":   `Look\![\[A\]](A.md)`,
		"/n/ID [a](/n/ID0) [b](/n/ID/more)":   "/n/ID [a](/n/ID0) [b](/n/ID/more)",
	} {
		got := markdown.Relink(strings.ReplaceAll(text, "ID", id), func(l markdown.Link) (string, string) {
			if to := markdown.TargetOf(l.Address); to.Kind == markdown.Note {
				return "A.md" + to.Fragment, "[A]"
			}
			return "", ""
		})
		if got != strings.ReplaceAll(want, "ID", id) {
			t.Errorf("%q becomes %q", text, got)
		}
	}
}

func TestCandidatesAlsoHaveWhatIsNoLinkYet(t *testing.T) {
	t.Parallel()
	text := "[a](/groups/everybody) [b](/groups/" + id + ") [b](/groups/" + id + ") [c](/groups/" + otherID + " /groups/" + id[:35] + "G [d](https://x.example/groups/" + otherID + ")"
	if got := markdown.IDs(text, markdown.Group); !slices.Equal(got, []string{"everybody", id}) {
		t.Errorf("it links to %q", got)
	}
	if got := slices.Sorted(maps.Keys(markdown.Candidates(text, markdown.Group))); !slices.Equal(got, []string{id, otherID, "everybody"}) {
		t.Errorf("the candidates are %q", got)
	}
}

func TestHeadingsBeginWithTheirLine(t *testing.T) {
	t.Parallel()
	got := markdown.Headings("# One #\n> ## *Two*\n\nThree\nlines\n---\n#\n")
	if want := []markdown.Heading{{1, "One", 0}, {2, "*Two*", 8}, {2, "Three lines", 20}, {1, "", 36}}; !slices.Equal(got, want) {
		t.Errorf("got %v", got)
	}
}

func TestAHeadingBehindATabBeginsWithItsLine(t *testing.T) {
	t.Parallel()
	got := markdown.Headings(">\t#\n>\t#")
	if want := []markdown.Heading{{1, "", 0}, {1, "", 4}}; !slices.Equal(got, want) {
		t.Errorf("got %v", got)
	}
}

func TestTheLastLinkOfALongTableOrListIsFound(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"|1|2|3|4|5|6|10:30|\n", "- an item of [a](/b) list\n"} {
		text := "a|b\n-|-\n" + strings.Repeat(line, 1<<20/len(line)) + "\n[a](/n/" + id + ")"
		if got := markdown.IDs(text, markdown.Note); len(got) != 1 {
			t.Errorf("after many of %q, it finds %q", line, got)
		}
	}
}

func processorTime() time.Duration {
	var used syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &used) // the arguments are valid
	return time.Duration(used.Utime.Nano())
}

func TestNoTextTakesLong(t *testing.T) { //nolint:paralleltest // it measures the process
	const size = 1 << 18
	fill := func(piece string) string { return strings.Repeat(piece, size/len(piece)) }
	var runs strings.Builder
	for n := 1; runs.Len() < size; n++ {
		runs.WriteString(strings.Repeat("`", n) + " ")
	}
	texts := []string{
		runs.String(), strings.Repeat("[", 900) + fill("`a` ") + strings.Repeat("]", 900), strings.Repeat("- ", 49) + "a" + fill("\n"), fill(">") + "a", fill("- ") + "a",
		strings.Repeat("|a", 25_000) + "\n" + strings.Repeat("|-", 25_000) + strings.Repeat("\na", 75_000), "a|b\n-|-\n" + fill("[a]|b\n"),
	}
	for _, piece := range []string{
		"[a](", "[a](<", "[a](\\ ", "[a](b '", "[a](b (", "[a][", "[a]\n", "[a]: /b\n", "[", "]", "![[]()", "[a](/b)", "\\``", "*a **", "$a ", "$$a\n", "<img ", "<img a='", "<a", "<a@b", "http://a(",
		"http://a)", "http://.", "[^a]: ", "[^a]: b\n", "<details>\n", "a|b\n", "a|b|c\n-|-\n", "- a\n", "# a\n", "a\n=\n", "> a\n\n", "&a",
	} {
		texts = append(texts, fill(piece))
	}
	for _, text := range texts {
		began := processorTime()
		markdown.Links(text)
		// Each takes a fraction of a second. Without the limits, some take minutes.
		if took := processorTime() - began; took > 3*time.Second {
			t.Errorf("%.20q takes %v", text, took)
		}
	}
}

func FuzzRelink(f *testing.F) {
	for _, text := range ours() {
		f.Add(strings.ReplaceAll(text, "@", "/files/"+id))
	}
	f.Fuzz(func(t *testing.T, text string) {
		markdown.Headings(text)
		markdown.Beginning(text)
		const mark = "/marked"
		relinked := markdown.Relink(text, func(l markdown.Link) (string, string) {
			if l.Address == "/files/"+id {
				return l.Address + "#" + mark, ""
			}
			return "", ""
		})
		if !strings.Contains(text, mark) && !strings.ContainsAny(text, `\&`) && strings.ReplaceAll(relinked, "#"+mark, "") != text {
			t.Errorf("%q becomes %q", text, relinked)
		}
	})
}
