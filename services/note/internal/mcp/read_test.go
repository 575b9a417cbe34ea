package mcp

import (
	"strings"
	"testing"
)

func TestALongNoteIsReadByOutlineAndSectionOrPageByPage(t *testing.T) {
	t.Parallel()
	text := "# One\n```\n# code\n```\n## Long ##\n" + strings.Repeat("ü🚀", 12_000) + "\n# Two\nEnd"
	show := func(section string, offset int) (out noteText) {
		t.Helper()
		if err := out.show(text, section, offset); err != nil || len(out.Body) > maxRead {
			t.Fatalf("%d bytes, %v", len(out.Body), err)
		}
		return out
	}
	first := show("", 0)
	if o := first.Outline; len(o) != 3 || o[1].Heading != "Long" || o[1].Level != 2 || o[2].Section != 3 {
		t.Errorf("the outline is %+v", o)
	}
	if byNumber, byName := show("3", 0).Body, show("two", 0).Body; byNumber != "# Two\nEnd" || byName != byNumber {
		t.Errorf("the last section is %q and %q", byNumber, byName)
	}
	for section, want := range map[string]string{"": text, "One": strings.TrimSuffix(text, "# Two\nEnd")} {
		page := show(section, 0)
		got := page.Body
		for page.NextOffset > 0 {
			page = show(section, page.NextOffset)
			got += page.Body
		}
		if got != want {
			t.Errorf("the pages of %q have %d bytes, not %d", section, len(got), len(want))
		}
	}
	if new(noteText).show(text, "code", 0) == nil || new(noteText).show(text, "", len(text)+1) == nil {
		t.Error("a section in code or an offset after the end was accepted")
	}
}

func TestSectionsAreThoseThatTheReaderShows(t *testing.T) {
	t.Parallel()
	var out noteText
	if err := out.show("One\n===\n- ```\n  # code\n  ```\n\nTwo\n===\nEnd", "2", 0); err != nil || out.Body != "Two\n===\nEnd" {
		t.Errorf("the second section is %q: %v", out.Body, err)
	}
}
