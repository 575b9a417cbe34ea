package publish

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"github.com/abadojack/whatlanggo"
	"gorm.io/gorm"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

const (
	// languageTime is how long the language of a link is cached, and maxLanguages for how many links.
	languageTime, maxLanguages = time.Minute, 10_000
	// sampleNotes and sampleBytes limit the text from which it is detected.
	sampleNotes, sampleBytes = 8, 4_000
	// shortSample is the length below which trigrams can mislead.
	shortSample = 200
)

// Languages caches the languages of links, by their notes. The zero value is empty.
type Languages struct {
	mu    sync.Mutex
	known map[sampled]cachedLanguage
}

type sampled struct {
	top       note.ID
	withBelow bool
}

type cachedLanguage struct {
	tag   string
	until time.Time
}

func (l *Languages) get(id sampled, now time.Time) (tag string, found bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.known[id].tag, now.Before(l.known[id].until)
}

func (l *Languages) put(id sampled, tag string, now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.known == nil {
		l.known = map[sampled]cachedLanguage{}
	}
	if len(l.known) >= maxLanguages {
		maps.DeleteFunc(l.known, func(_ sampled, one cachedLanguage) bool { return now.After(one.until) })
	}
	if len(l.known) < maxLanguages {
		l.known[id] = cachedLanguage{tag, now.Add(languageTime)}
	}
}

const selectFirstPages = `-- SELECT places
(select id, title from notes where own(workspace_id) and id = :'top')
union all (select id, title from published_children(:'top') order by position, id limit :'limit')`

// Language returns the tag of the language in which the first pages of a link are written, for all its pages.
// Call it after Read, which checks the link.
func (s Pages) Language(ctx context.Context, link Link) (string, error) {
	key := sampled{link.Note, link.WithBelow}
	if tag, found := s.Languages.get(key, s.DB.Now()); found {
		return tag, nil
	}
	args := postgres.Named{"top": link.Note, "limit": 0}
	if link.WithBelow {
		args["limit"] = sampleNotes
	}
	first, err := postgres.Get(ctx, s.DB, link.Creator.Workspace, func(tx *gorm.DB) ([]Title, error) {
		return postgres.Rows(tx, scanTitle, selectFirstPages, args)
	})
	if err != nil {
		return "", err
	}
	var sample strings.Builder
	for _, page := range first {
		if sample.Len() > sampleBytes {
			break
		}
		err := s.withPublishedText(ctx, link.Creator.Workspace, page.ID, func(public string) {
			sample.WriteString(page.Title + ". " + markdown.Beginning(public) + " ")
		})
		if err != nil {
			return "", err
		}
	}
	tag := languageOf(sample.String())
	s.Languages.put(key, tag, s.DB.Now())
	return tag, nil
}

// languageOf returns English if a text tells nothing.
func languageOf(text string) string {
	found := whatlanggo.Detect(text)
	byWords, evidence := languageOfFewWords(text)
	if found.Script == unicode.Latin && (!found.IsReliable() || len(text) < shortSample && evidence > 2) {
		return byWords
	}
	if tag := found.Lang.Iso6391(); tag != "" && found.Script != nil {
		return tag
	}
	return "en"
}

// languageOfFewWords chooses among the app's languages by their commonest words, and counts those.
func languageOfFewWords(text string) (best string, most int) {
	words := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) })
	best = "en"
	for _, language := range [][2]string{
		{"en", "the and to of is our your with for this"},
		{"de", "der das und ist ein eine mit für nicht wir unser unserem willkommen"},
		{"fr", "le les et est une dans pour vous notre du bienvenue"},
		{"es", "el los las y una para con del por nuestro bienvenido"},
	} {
		common, count := strings.Fields(language[1]), 0
		for _, word := range words {
			if slices.Contains(common, word) {
				count++
			}
		}
		if count > most {
			best, most = language[0], count
		}
	}
	return best, most
}
