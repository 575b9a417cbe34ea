package site

import (
	"strings"
	"testing"

	"github.com/google/uuid"
)

func TestAnAddressHasTheTitleAndTheWholeID(t *testing.T) {
	t.Parallel()
	for title, slug := range map[string]string{
		"Q&A: what/why?": "q-a-what-why-", "🎉": "", "Büro": "b%C3%BCro-", "../notes.md": "notes-md-",
		"⚙️ Settings": "settings-", "1️⃣ Start ❤︎": "1-start-", "की": "%E0%A4%95%E0%A5%80-",
		strings.Repeat("語", 300): strings.Repeat("%E8%AA%9E", 26) + "-",
	} {
		for _, id := range []string{uuid.Nil.String(), uuid.Max.String(), uuid.NewString()} {
			page := Page(title, id)
			if got, _ := NoteOf(page); got != id || page[:len(page)-22] != slug {
				t.Errorf("%s has the address %s, which names %q", id, page, got)
			}
		}
	}
}

func TestOtherSegmentsNameNoNote(t *testing.T) {
	t.Parallel()
	zeros := strings.Repeat("0", 22)
	for _, segment := range []string{"", "plan", zeros + "0", "a/b-" + zeros, strings.Repeat("Z", 22)} {
		if id, ok := NoteOf(segment); ok {
			t.Errorf("%q names %s", segment, id)
		}
	}
}
