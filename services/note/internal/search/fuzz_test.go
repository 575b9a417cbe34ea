package search

import (
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"
)

const (
	lexeme = `'([^'\\\s\p{Cc}\p{Cf}]|''|\\\\)+'`
	asked  = `(` + lexeme + `(:\*)?|\(` + lexeme + `:\* \| ` + lexeme + `(:\*)?\))`
	stored = lexeme + `(:\d+[ABCD](,\d+[ABCD])*)?`
)

var (
	query  = regexp.MustCompile(`^(` + asked + `( & ` + asked + `){0,23})?$`)
	vector = regexp.MustCompile(`^(` + stored + `( ` + stored + `)*)?$`)
)

// FuzzSearch: whatever is typed and written, the literals are well formed and bounded, and an excerpt is text of
// the length that was asked for.
func FuzzSearch(f *testing.F) {
	for _, seed := range []string{"hello world", "it's", `\' | !a & b:*`, "100%_\\", "日本語のノート", "é́́", "\xff\xfe", "ǅ ﬃ İ", "a\x00b", "\u202e\u200d", strings.Repeat("a", 300), "ก็ ข้าว", "'':1A"} {
		f.Add(seed, "The "+seed+" of it", 200)
	}
	f.Fuzz(func(t *testing.T, typed, body string, n int) {
		q := ParseLanguages("").Parse(typed)
		if !query.MatchString(q.Terms()) {
			t.Fatalf("%q asks for %q", typed, q.Terms())
		}
		if d := ParseLanguages("").Document(typed, []string{typed}, body, typed); !vector.MatchString(d) || len(d) > 2<<20 {
			t.Fatalf("%q and %q are the document %.300q", typed, body, d)
		}
		n = 2 + (n%1000+1000)%1000
		if e := excerpt(body, ParseLanguages("").ParseBest(typed), n); !utf8.ValidString(e) || utf8.RuneCountInString(e) > n {
			t.Fatalf("%d characters of %q around %q are %q", n, body, typed, e)
		}
	})
}
