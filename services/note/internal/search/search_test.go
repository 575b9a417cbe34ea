package search

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"

	"noteworks.dev/services/api/fold"
)

func TestASiteFindsAWordBehindItsArticle(t *testing.T) {
	t.Parallel()
	for _, c := range [][2]string{
		{"كتاب", "الْكِتَاب"}, {"كتاب", "وبالكتاب"}, {"كتاب", "للكتاب"}, {"الكتاب", "والكتاب"}, {"ספר", "והספר"},
	} {
		query, text := ParseSimple(c[0]), c[1]
		score, _ := query.Match("", text)
		if score == 0 || !query.IsIn(text) || !strings.Contains(SimpleDocument("", text), quoted(c[0])) {
			t.Errorf("%q does not find %q", c[0], text)
		}
	}
}

func TestEscapesAreNoPartOfWhatIsFoundExceptInCode(t *testing.T) {
	t.Parallel()
	for body, term := range map[string]string{
		`2\*3\*4`: "'2*3*4'", `Kolleg\*innen`: "'kolleg*innen'", `\#tag`: "'#tag'", "`a\\.b`": `'a\\.b'`,
	} {
		if got := ParseLanguages("").Document("", nil, body); !strings.Contains(got, term) {
			t.Errorf("%q lacks %s: %s", body, term, got)
		}
	}
}

func TestDocument(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		title string
		tags  []string
		body  string
		want  string
	}{
		{"", nil, "", ""},
		{"Plan", nil, "", "'plan':1A 'Tplan' 'TEplan' 'TGplan' 'Eplan':1A 'Gplan':1A '~lan' '~an'"},
		{"Go", []string{"B-2"}, "# Up\ngo", "'go':1A,6C 'b':2B '2':3B 'up':4B,5C 'Tgo' '#b-2' '#' 'b-2' '-2'"},
		{"", nil, "计划书", "'计划':1C '划书':2C '书':3C"},
		{"", nil, "Go语言 it's", "'go':1C '语言':2C '言':3C 'it':4C 's':5C"},
		{"", nil, "C++ **C++**, (a.b)!", "'c':1C,2C 'a':3C 'b':4C 'c++' 'a.b' '++' '.b'"},
		{"", nil, `a\\'b`, `'a':1C 'b':2C 'a\\''b' '\\''b'`},
		{"", nil, "it is as we do ups", "'it':1C 'is':2C 'as':3C 'we':4C 'do':5C 'ups':6C 'Eup':6C '~ps'"}, // English only
	} {
		got, _, _ := strings.Cut(ParseLanguages("").Document(c.title, c.tags, c.body), "'"+bigram)
		if strings.TrimSpace(got) != c.want {
			t.Errorf("Document(%q, %q, %q) = %s, want %s", c.title, c.tags, c.body, got, c.want)
		}
	}
}

func TestParse(t *testing.T) {
	t.Parallel()
	for in, want := range map[string]string{
		"":           "",
		"  ":         "",
		"Pl":         "'pl':*",
		"plan b":     "('plan':* | '~plan':*) & 'b':*",
		"plan – b":   "('plan':* | '~plan':*) & 'b':*",
		"ly plan":    "('ly':* | '~ly') & ('plan':* | '~plan':*)",
		"计":          "'计':*",
		"计划书":        "'计划' & '划书'",
		"?":          "'?':*",
		"C++, .NET":  "'c++':* & '.net':*",
		"it's 1.2.3": "('it':* | '~it') & 's':* & '1.2.3':*",
		`a\'b`:       `'a\\''b':*`,
	} {
		if got := ParseLanguages("").Parse(in).Terms(); got != want {
			t.Errorf("Parse(%q) = %s, want %s", in, got, want)
		}
	}
}

// Any part of a Chinese sentence of a note asks for terms that its document has.
func TestEveryPartIsFound(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		sentence := []rune(rapid.StringMatching(`[一-龥]{1,30}`).Draw(t, "sentence"))
		from := rapid.IntRange(0, len(sentence)-1).Draw(t, "from")
		to := rapid.IntRange(from+1, len(sentence)).Draw(t, "to")
		document := ParseLanguages("").Document("", nil, string(sentence))
		for _, term := range strings.Split(ParseLanguages("").Parse(string(sentence[from:to])).Terms(), " & ") {
			term = strings.TrimSuffix(strings.TrimSuffix(term, ":*"), "'") // "'计" begins a term of the document
			if !strings.Contains(document, term) {
				t.Fatalf("%s is not in %s", term, document)
			}
		}
	})
}

func TestADocumentHasTheBigramsOfEachOfItsPhrases(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		body := rapid.StringMatching("([a-cé计划 \n*.\\[-]|\\]\\(/x\\)|&amp;){0,40} end").Draw(t, "body")
		words := strings.Fields(spaced(fold.Text(visibleText(body))))
		phrase := strings.Join(words[rapid.IntRange(0, len(words)-1).Draw(t, "from"):], " ")
		document := ParseLanguages("").Document("", nil, body)
		for _, term := range append(slices.Collect(bigrams(phrase)), hasBigrams) {
			if !strings.Contains(document, quoted(term)) {
				t.Fatalf("%s of %q is not in %s", term, phrase, document)
			}
		}
	})
}

func TestALongDocumentIsBounded(t *testing.T) {
	t.Parallel()
	var body strings.Builder
	for r := rune(0x4e00); body.Len() < 1<<20; r = 0x4e00 + (r*31)%0x5000 {
		body.WriteRune(r)
	}
	if n := len(ParseLanguages("").Document("title", nil, body.String())); n > 2<<20 {
		t.Fatalf("%d bytes", n)
	}
}

func excerpt(body string, q Query, n int) string {
	_, text := reader{q, slices.Repeat([]float64{1}, len(q.words)), map[string]stems{}}.passage("", body, n)
	return text
}

func TestAnExcerptHasTheAddressOfALinkOnlyIfThatWasFound(t *testing.T) {
	t.Parallel()
	const body = "See [time off](https://example.org/paid-leave) first."
	for query, want := range map[string]string{"paid time": "See time off first.", "leave": body} {
		if got := excerpt(body, ParseLanguages("").ParseBest(query), 80); got != want {
			t.Errorf("%s: %q", query, got)
		}
	}
}

func TestExcerpt(t *testing.T) {
	t.Parallel()
	body := strings.Repeat("a ", 100) + "the Nëedle here" + strings.Repeat(" b", 200)
	got := excerpt(body, ParseLanguages("").Parse("needle"), 80)
	if utf8.RuneCountInString(got) != 80 || !strings.Contains(got, "Nëedle") || !strings.HasPrefix(got, "…") || !strings.HasSuffix(got, "…") {
		t.Errorf("around the hit: %q", got)
	}
	if got := excerpt("short", ParseLanguages("").Parse("missing"), 80); got != "short" {
		t.Errorf("without a hit: %q", got)
	}
	if got := excerpt(body, ParseLanguages("").Parse("missing"), 10); got != "a a a a a…" {
		t.Errorf("the beginning: %q", got)
	}
	rapid.Check(t, func(t *rapid.T) {
		text, q, n := rapid.String().Draw(t, "text"), rapid.String().Draw(t, "q"), rapid.IntRange(2, 300).Draw(t, "n")
		if got := excerpt(text, ParseLanguages("").Parse(q), n); utf8.RuneCountInString(got) > n || !utf8.ValidString(got) {
			t.Fatalf("%d characters: %q", utf8.RuneCountInString(got), got)
		}
	})
}

// What a page of a search costs beside the database: an excerpt of a long text, in the script that takes longest.
func BenchmarkExcerpt(b *testing.B) {
	for name, letter := range map[string]string{"Latin": "a ", "Cyrillic": "ж ", "Chinese": "计"} {
		body, q := strings.Repeat(letter, 10_000), ParseLanguages("").Parse("missing")
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				excerpt(body, q, 200)
			}
		})
	}
}

func BenchmarkDocument(b *testing.B) {
	body := strings.Repeat("The quick brown fox jumps over the lazy dog. ", 200)
	for b.Loop() {
		ParseLanguages("").Document("Title", nil, body)
	}
}
