package withheld

import (
	"strings"

	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/api/markdown"
)

// divided is a text with its withheld parts: the sections, and then the settings of views.
type divided struct {
	text  string
	parts []markdown.Range
}

// divide parses a text if it may have a view. What is inserted at the end of a part is withheld, too, so a closing
// line's break is not in it.
func divide(text string) divided {
	d := divided{text: text}
	for from, to := range frontmatter.Withheld(text) {
		if closed := strings.TrimRight(text[:to], " \t\r\n"); strings.HasSuffix(closed, "--") {
			to = len(closed)
		}
		d.parts = append(d.parts, markdown.Range{From: from, To: to})
	}
	public, end := frontmatter.Withhold(text)
	removed := len(text) - len(public)
	for _, view := range markdown.ViewSettings(public) {
		if view.To+removed > end { // one between the sections has no settings, because those look like a key
			d.parts = append(d.parts, markdown.Range{From: max(view.From+removed, end), To: view.To + removed})
		}
	}
	return d
}

// public returns what visitors get.
func (d divided) public() string {
	var public strings.Builder
	end := 0
	for _, p := range d.parts {
		public.WriteString(d.text[end:p.From])
		end = p.To
	}
	return public.String() + d.text[end:]
}

// hidden returns what they do not get.
func (d divided) hidden() string {
	var hidden strings.Builder
	for _, p := range d.parts {
		hidden.WriteString(d.text[p.From:p.To])
		hidden.WriteByte('\n')
	}
	return hidden.String()
}
