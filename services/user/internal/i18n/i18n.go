// Package i18n has the texts of e-mails and push messages. Each file in locales is a language in
// go-i18n's format, named by its BCP 47 tag. A missing text is English.
package i18n

import (
	"embed"
	"io/fs"

	goi18n "github.com/nicksnyder/go-i18n/v2/i18n"
	"golang.org/x/text/language"

	"noteworks.dev/services/internal/errs"
)

//go:embed locales/*.json
var locales embed.FS

//nolint:gochecknoglobals // constants, made of the embedded files
var (
	bundle  = mustLoad(locales)
	matcher = language.NewMatcher(bundle.LanguageTags())
)

func mustLoad(files fs.FS) *goi18n.Bundle {
	b := goi18n.NewBundle(language.English)
	paths, _ := fs.Glob(files, "locales/*.json") // fails only for a malformed pattern
	for _, path := range paths {
		if _, err := b.LoadMessageFileFS(files, path); err != nil {
			panic(path + ": " + err.Error())
		}
	}
	return b
}

// Language is a BCP 47 tag, such as pt-BR. Its texts are those of the nearest language that has a
// file, or else English.
type Language string

const maxTagLength = 35

// Parse returns a tag in its usual spelling. It accepts the empty one, which means no choice.
func Parse(text string) (Language, error) {
	if text == "" {
		return "", nil
	}
	tag, err := language.Raw.Parse(text)
	if err != nil || len(text) > maxTagLength {
		return "", errs.Invalid("invalid-language", "Enter a language tag, such as de or pt-BR.").WithField("language")
	}
	return Language(tag.String()), nil
}

// Accepted returns the best language for an Accept-Language header.
func Accepted(header string) Language {
	_, index := language.MatchStrings(matcher, header)
	return Language(bundle.LanguageTags()[index].String())
}

// Values fill the placeholders of a text. Count also selects the plural form.
type Values struct {
	Name, Link, Workspace string
	Count                 int
}

// Text returns the text with this id, or "" if English has none either.
func (l Language) Text(id string, v Values) string {
	return localize(bundle, l, id, v)
}

func localize(b *goi18n.Bundle, l Language, id string, v Values) string {
	config := &goi18n.LocalizeConfig{MessageID: id, TemplateData: v, PluralCount: v.Count}
	// An error comes with the nearest text: the English one, or the only form of one without a plural.
	text, _ := goi18n.NewLocalizer(b, string(l)).Localize(config)
	return text
}
