package publish

import (
	"context"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/note"
)

// Withheld says what visitors miss although members see it in the text.
type Withheld struct {
	// Section is a leading one that looks like front matter, but has no properties.
	Section bool
	// Rows are those of a view that has a filter or cannot be read.
	Rows bool
}

// text is the published form of a note's body.
type text struct {
	markdown, stored string
	// start is where the stored body's front matter ends, counted as anchors are.
	start    int
	withheld Withheld
}

// Withheld tells a member what a link to the note would leave out.
func (s Pages) Withheld(ctx context.Context, actor note.Actor, id note.ID) (Withheld, error) {
	n, err := access.Notes{DB: s.DB}.Read(ctx, actor, id, note.ToRead)
	if err != nil {
		return Withheld{}, err
	}
	public, err := s.textOf(ctx, n.Body)
	return public.withheld, err
}

func (s Pages) textOf(ctx context.Context, body string) (text, error) {
	public := withoutFrontMatter(body)
	if !markdown.MayHaveView(public.markdown) {
		return public, nil
	}
	release, err := s.Admission.Reserve(ctx, admission.Parsing, len(public.markdown))
	if err != nil {
		return text{}, err
	}
	defer release()
	public.markdown, public.withheld.Rows = withoutSettings(public.markdown)
	return public, nil
}

func withoutFrontMatter(body string) text {
	rest, end := frontmatter.Withhold(body)
	return text{
		markdown: rest, stored: body, start: edit.Length(body[:end]),
		withheld: Withheld{Section: len(rest) < len(frontmatter.Cut(body))},
	}
}

// proseOf returns the published text of a body without its views. The caller has reserved memory for parsing.
func proseOf(body string) string {
	public, _ := frontmatter.Withhold(body)
	if !markdown.MayHaveView(public) {
		return public
	}
	return markdown.ReplaceViews(public, func(string) string { return "" })
}
