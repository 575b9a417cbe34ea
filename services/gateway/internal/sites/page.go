package sites

import (
	"cmp"
	_ "embed"
	"errors"
	"html/template"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"noteworks.dev/services/api/gen/rest/commonrest"
	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/api/site"
)

const untitled = "Untitled"

var (
	//go:embed page.html
	pageHTML string
	//nolint:gochecknoglobals // a constant
	templates = template.Must(template.New("").Funcs(template.FuncMap{"address": site.Page}).Parse(pageHTML))
)

// page answers with a note, or leads to its present address. The site's own address leads to its first note.
func (v visit) page() error {
	segment, isMarkdown := strings.CutSuffix(strings.TrimSuffix(v.rest, "/"), ".md")
	id, isPage := site.NoteOf(segment)
	if !isPage && v.rest != "" {
		return errNotFound()
	}
	format, suffix := userrest.LinkFormat("html"), ""
	if isMarkdown {
		format, suffix = "markdown", ".md"
	}
	asked := strings.TrimSuffix(url.PathEscape(v.rest), suffix)
	return v.user.page(id, asked, format, func(n userrest.LinkedNote) error {
		switch present := site.Page(n.Title, *n.Id); {
		case present != asked:
			v.w.Header().Set("Cache-Control", "no-store") // the title can change back
			http.Redirect(v.w, v.r, v.path()+present+suffix, http.StatusMovedPermanently)
		case n.Rendered == nil: // during a rolling update, the note service may spell the address differently
			return errors.New("the note service has not rendered the page")
		case isMarkdown:
			v.w.Header().Set("Link", "<"+v.url()+present+`>; rel="canonical"`)
			v.send("text/markdown", markdownOf(n))
		default:
			return v.html(n, v.url()+present)
		}
		return nil
	})
}

func markdownOf(n userrest.LinkedNote) string {
	var text strings.Builder
	text.WriteString("# " + wordsOf(n.Title) + "\n\n")
	if n.Retired != nil {
		text.WriteString("> This page is retired.")
		if r := n.Replacement; r != nil {
			text.WriteString(" It is replaced by [" + wordsOf(r.Title) + "](" + site.Page(r.Title, r.Id) + ".md).")
		}
		text.WriteString("\n\n")
	}
	text.WriteString(strings.TrimRight(*n.Rendered, "\n") + "\n")
	if len(n.Navigation.Children) > 0 {
		text.WriteString("\n---\n\n")
	}
	for _, child := range n.Navigation.Children {
		text.WriteString(itemOf(child.Title, site.Page(child.Title, child.Id)))
	}
	return text.String()
}

func wordsOf(title string) string { return markdown.Escape(cmp.Or(title, untitled)) }

func itemOf(title, address string) string { return "- [" + wordsOf(title) + "](" + address + ".md)\n" }

// script is what the page's script draws from.
type script struct {
	Secret    string              `json:"secret"`
	Note      userrest.LinkedNote `json:"note"`
	Addresses map[string]string   `json:"addresses"`
}

func (v visit) html(n userrest.LinkedNote, canonical string) error {
	text := template.HTML(*n.Rendered) //nolint:gosec // markdown.HTML has escaped it
	n.Rendered = nil
	data := map[string]any{
		"Title": cmp.Or(n.Title, untitled), "Description": markdown.Excerpt(n.Body), "Canonical": canonical,
		"Text": text, "Navigation": n.Navigation, "Retired": n.Retired, "Replacement": n.Replacement,
		"Script": script{Secret: v.user.secret(), Note: n, Addresses: addressesIn(n.Navigation)},
	}
	var head, main strings.Builder
	if err := templates.ExecuteTemplate(&head, "head", data); err != nil {
		return err
	}
	if err := templates.ExecuteTemplate(&main, "main", data); err != nil {
		return err
	}
	language := "en"
	if n.Language != nil {
		language = *n.Language
	}
	return v.app.Published(v.w, v.r, language, head.String(), main.String())
}

func addressesIn(n *userrest.LinkNavigation) map[string]string {
	notes := slices.Concat(n.Children, n.Linked)
	for _, page := range *n.Tree {
		notes = append(notes, commonrest.NoteRef{Id: page.Id, Title: page.Title})
	}
	if n.Previous != nil {
		notes = append(notes, *n.Previous)
	}
	addresses := map[string]string{}
	for _, note := range notes {
		addresses[note.Id] = site.Page(note.Title, note.Id)
	}
	return addresses
}
