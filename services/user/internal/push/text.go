package push

import (
	"cmp"

	"noteworks.dev/services/user/internal/i18n"
)

// Text returns what a device shows, in one line. A kind without a text of its own reads as a comment.
func (c Content) Text(language i18n.Language) string {
	values := i18n.Values{Name: cmp.Or(c.By, language.Text("push.somebody", i18n.Values{}))}
	happened := cmp.Or(language.Text("push."+c.Kind, values), language.Text("push.comment", values))
	if c.Quote != "" {
		return happened + " – " + c.Quote
	}
	return happened
}
