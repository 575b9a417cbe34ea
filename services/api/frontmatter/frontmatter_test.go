package frontmatter_test

import (
	"encoding/json"
	"errors"
	"maps"
	"os"
	"strings"
	"testing"
	"unicode/utf8"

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
		want := frontmatter.Find(text).Properties()
		got, err := frontmatter.Set(text, name, value)
		if err != nil || strings.Contains(text, "\r") || !utf8.ValidString(text) || !utf8.ValidString(name) ||
			!utf8.ValidString(texts) {
			return
		}
		want[name] = value
		same := maps.EqualFunc(frontmatter.Find(got).Properties(), want, frontmatter.Value.Equal)
		if !same || frontmatter.Cut(got) != frontmatter.Cut(text) {
			t.Errorf("%q became %q", text, got)
		}
	})
}
