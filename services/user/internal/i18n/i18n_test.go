package i18n

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"

	goi18n "github.com/nicksnyder/go-i18n/v2/i18n"
)

// translated returns the messages of a language by id, without the empty ones.
func translated(t *testing.T, tag string) map[string]*goi18n.Message {
	t.Helper()
	content, err := locales.ReadFile("locales/" + tag + ".json")
	if err != nil {
		t.Fatal(err)
	}
	file, err := goi18n.ParseMessageFileBytes(content, tag+".json", nil)
	if err != nil {
		t.Fatal(err)
	}
	messages := map[string]*goi18n.Message{}
	for _, m := range file.Messages {
		if goi18n.NewMessageTemplate(m) != nil {
			messages[m.ID] = m
		}
	}
	return messages
}

func TestGermanHasEveryText(t *testing.T) {
	t.Parallel()
	got, want := slices.Sorted(maps.Keys(translated(t, "de"))), slices.Sorted(maps.Keys(translated(t, "en")))
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestEachTextHasThePlaceholdersOfEnglishAndAllPluralForms(t *testing.T) {
	t.Parallel()
	english := translated(t, "en")
	for _, tag := range bundle.LanguageTags() {
		for id := range translated(t, tag.String()) {
			if english[id] == nil {
				t.Errorf("%s has %s, but English does not", tag, id)
				continue
			}
			checkText(t, tag.String(), english[id])
		}
	}
}

func checkText(t *testing.T, tag string, english *goi18n.Message) {
	t.Helper()
	marks := func(text string) []string {
		return slices.Sorted(slices.Values(regexp.MustCompile(`NAME|LINK|[{}]`).FindAllString(text, -1)))
	}
	isPlural := english.One != ""
	for _, count := range []int{0, 1, 2, 3, 6, 11, 21, 100, 1_000_000} {
		values := Values{Name: "NAME", Link: "LINK", Count: count}
		config := &goi18n.LocalizeConfig{MessageID: english.ID, TemplateData: values}
		if isPlural {
			config.PluralCount = count
		}
		got, err := goi18n.NewLocalizer(bundle, tag).Localize(config)
		want := Language("en").Text(english.ID, values)
		lacksCount := isPlural && count > 2 && !strings.Contains(got, strconv.Itoa(count))
		if err != nil || lacksCount || !slices.Equal(marks(got), marks(want)) {
			t.Errorf("%s, %s: got %q for %q (error: %v)", tag, english.ID, got, want, err)
			return
		}
	}
}

func TestATextComesFromTheNearestLanguageOrIsEnglish(t *testing.T) {
	t.Parallel()
	b := mustLoad(fstest.MapFS{
		"locales/en.json":    {Data: []byte(`{"file": "file", "n": {"one": "a note", "other": "{{.Count}} notes"}}`)},
		"locales/pt-PT.json": {Data: []byte(`{"file": "ficheiro"}`)},
		"locales/pt-BR.json": {Data: []byte(`{"file": "arquivo"}`)},
		"locales/ru.json":    {Data: []byte(`{"file": ""}`)},
		"locales/uk.json":    {Data: []byte(`{"file": "файл", "n": {"one": "{{.Count}} нотатка", "other": "…"}}`)},
	})
	for _, c := range []struct {
		language Language
		id, want string
	}{
		{"pt-BR", "file", "arquivo"},
		{"pt-AO", "file", "ficheiro"},
		{"uk", "file", "файл"},
		{"uk", "n", "21 нотатка"},
		{"ru", "n", "21 notes"},
		{"ru", "file", "file"},
		{"ja", "file", "file"},
		{"", "file", "file"},
		{"uk", "unknown", ""},
	} {
		if got := localize(b, c.language, c.id, Values{Count: 21}); got != c.want {
			t.Errorf("%s, %s: got %q, want %q", c.language, c.id, got, c.want)
		}
	}
}
