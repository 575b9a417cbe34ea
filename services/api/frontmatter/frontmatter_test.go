package frontmatter_test

import (
	"cmp"
	"encoding/json"
	"errors"
	"maps"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"noteworks.dev/services/api/frontmatter"
)

// cases are also those of the web app.
type cases struct {
	Read []struct {
		Name, Text, Rest string
		Properties       map[string]frontmatter.Value
	}
	NoBlock []string
	Set     []struct {
		Name, Text, Property string
		Value                frontmatter.Value
		Result               *string // nil if it is refused
	}
}

func readCases(t testing.TB) (all cases) {
	t.Helper()
	data, err := os.ReadFile("testdata/cases.json")
	if err == nil {
		err = json.Unmarshal(data, &all)
	}
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestPropertiesAreReadAsTexts(t *testing.T) {
	t.Parallel()
	for _, c := range readCases(t).Read {
		got, rest := frontmatter.Find(c.Text).Properties(), frontmatter.Cut(c.Text)
		if !maps.EqualFunc(got, c.Properties, frontmatter.Value.Equal) || rest != c.Rest {
			t.Errorf("%s: %v before %q", c.Name, got, rest)
		}
	}
}

func TestATextWithoutAMappingHasNoBlock(t *testing.T) {
	t.Parallel()
	for _, text := range readCases(t).NoBlock {
		if frontmatter.Cut(text) != text {
			t.Errorf("%q has a block", text)
		}
	}
}

func TestSettingAPropertyChangesOnlyItsLines(t *testing.T) {
	t.Parallel()
	for _, c := range readCases(t).Set {
		got, err := frontmatter.Set(c.Text, c.Property, c.Value)
		if (err != nil) != (c.Result == nil) || err == nil && got != *c.Result {
			t.Errorf("%s: %q, %v", c.Name, got, err)
		}
	}
}

func TestABlockOverTheLimitIsKeptAndHasNoProperties(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("x", frontmatter.MaxSize)
	text := "---\na: 1\nb: " + long + "\n---\nText"
	if got := frontmatter.Find(text).Properties(); len(got) > 0 || frontmatter.Cut(text) != "Text" {
		t.Errorf("it has %d properties", len(got))
	}
	for _, before := range []string{text, "Text"} {
		if _, err := frontmatter.Set(before, "a", frontmatter.Text(long)); !errors.Is(err, frontmatter.ErrTooLarge) {
			t.Errorf("setting one gives %v", err)
		}
	}
}

func TestAsProseKeepsTheNumbersOfLines(t *testing.T) {
	t.Parallel()
	got := frontmatter.AsProse("---\n# why\nowner:\n  - \"Ann\"\n  - Ben\nsize: {x: 1}\n---\nText")
	if want := "\n\nowner: Ann, Ben\n\n\nsize: {x: 1}\n\nText"; got != want {
		t.Errorf("got %q", got)
	}
}

// Whatever is set can be read again, and the other properties and the text stay.
func FuzzSet(f *testing.F) {
	all := readCases(f)
	for _, c := range all.Read {
		f.Add(c.Text, "a", "x", false)
	}
	for _, c := range all.Set {
		f.Add(c.Text, c.Property, strings.Join(c.Value.Texts, "|"), c.Value.IsList)
	}
	f.Fuzz(func(t *testing.T, text, name, texts string, isList bool) {
		value := frontmatter.Text(texts)
		if isList {
			value = frontmatter.Value{Texts: strings.Split(texts, "|"), IsList: true}
		}
		checkSet(t, text, name, value)
	})
}

func TestAnyNameAndValueIsRefusedOrReadsBack(t *testing.T) {
	t.Parallel()
	pieces := append(strings.Split("-?:,[]{}#&*!|>'\"%@`\\ \t\n\r1a.é\u0085\u00a0\u2028\ufeff\xff", ""), "---", ": ")
	random := rand.New(rand.NewPCG(1, 1)) //nolint:gosec // the cases must repeat
	word := func() string {
		var w strings.Builder
		for range random.IntN(4) {
			w.WriteString(pieces[random.IntN(len(pieces))])
		}
		return w.String()
	}
	const tries = 3000
	texts, accepted := readCases(t).Read, 0
	for i := range tries {
		value := frontmatter.Text(word())
		if random.IntN(2) == 0 {
			value = value.With([]string{word(), word()})
		}
		if checkSet(t, texts[i%len(texts)].Text, cmp.Or(word(), "a"), value) {
			accepted++
		}
	}
	if accepted < tries/3 {
		t.Errorf("only %d of %d were accepted", accepted, tries)
	}
}

func checkSet(t *testing.T, text, name string, value frontmatter.Value) (accepted bool) {
	t.Helper()
	got, err := frontmatter.Set(text, name, value)
	if err != nil {
		return false
	}
	want := frontmatter.Find(text).Properties()
	want[name] = value
	same := maps.EqualFunc(frontmatter.Find(got).Properties(), want, frontmatter.Value.Equal)
	if !same || frontmatter.Cut(got) != frontmatter.Cut(text) {
		t.Errorf("%q became %q", text, got)
	}
	return true
}

func TestCutBoundedIsEmptyIfTheBlockHasNotEndedAtTheLimit(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("a long key: 1\n", frontmatter.MaxSize)
	for text, want := range map[string]string{
		"---\n" + long + "---\nText": "",
		"---\na: 1\n---\n" + long:    long,
		"---\nProse\n" + long:        "---\nProse\n" + long,
		"---\na: 1":                  "---\na: 1",
	} {
		if got := frontmatter.CutBounded(text); got != want {
			t.Errorf("of %.30q, it leaves %.30q", text, got)
		}
	}
}

func TestAnEditThatRemovesTheLastKeyLeavesNoFencesInTheText(t *testing.T) {
	t.Parallel()
	for edited, want := range map[string]string{
		"---\n---\n":        "",
		"---\n\n---\n":      "",
		"---\n# why\n---\n": "---\n# why\na:\n---\n",
		"---\nb: 2\n---\n":  "---\nb: 2\n---\n",
		"---\nProse\n---\n": "---\nProse\n---\n",
	} {
		if got := frontmatter.Tidy("---\na: 1\n---\nText", edited); got != want {
			t.Errorf("%q became %q", edited, got)
		}
	}
}
