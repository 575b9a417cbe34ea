package web

import (
	"html"
	"net/http"
)

// linkIndex is the page that shows the note of a public link. It is smaller than the app, and loads
// nothing of it.
const linkIndex = "link.html"

// previewPlaceholder in the page is replaced by the tags of its preview.
const previewPlaceholder = "<!--preview-->"

// Preview is what a chat may show of a link. The zero value shows nothing.
type Preview struct{ Title, Excerpt string }

// tags returns the preview as Open Graph tags.
func (p Preview) tags() []byte {
	if p == (Preview{}) {
		return nil
	}
	return []byte(`<meta property="og:type" content="article"><meta property="og:title" content="` + html.EscapeString(p.Title) +
		`"><meta property="og:description" content="` + html.EscapeString(p.Excerpt) + `">`)
}

// Link answers with the page for public links, to every client: the programs that make previews do
// not ask for HTML. Neither caches nor search engines may keep it, and no address it loads or links
// to learns its own, which is a secret.
func (s *App) Link(w http.ResponseWriter, r *http.Request, p Preview) {
	if !Reads(w, r) {
		return
	}
	if s.files == nil {
		missing(w, r)
		return
	}
	h := w.Header()
	h.Set("X-Robots-Tag", "noindex")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cache-Control", "no-store")
	s.page(w, r, linkIndex, p.tags())
}

// Published answers with the page of a link that has a name. Search engines may keep it.
func (s *App) Published(w http.ResponseWriter, r *http.Request, language, head, main string) error {
	page, err := s.readPage("site.html")
	if err != nil {
		return err
	}
	lang := `<html lang="` + html.EscapeString(language) + `"`
	writePage(w, r, http.StatusOK, page, s.embedHosts(r),
		`<html lang="en"`, lang, "<!--head-->", head, "<!--main-->", main)
	return nil
}
