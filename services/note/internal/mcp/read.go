package mcp

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/telemetry"
)

const (
	// maxRead bytes of a text are in one answer, which is about 8,000 tokens of a model.
	maxRead = 32_000
	// maxOutline headings are listed. The deepest levels are left out first.
	maxOutline = 200
)

type readInput struct {
	ID      string `json:"id"`
	Section string `json:"section,omitempty" jsonschema:"Only this section: its heading, or its number in the outline."`
	Offset  int    `json:"offset,omitempty" jsonschema:"nextOffset of the answer before, to read on. Repeat its version and section."`
	Version int32  `json:"version,omitempty" jsonschema:"An earlier version; the present one if missing."`
}

type noteText struct {
	ID         note.ID   `json:"id"`
	Title      string    `json:"title"`
	Body       string    `json:"body"`
	Version    int32     `json:"version"`
	Status     string    `json:"status,omitempty" jsonschema:"Whether it is verified, locked or retired."`
	NextOffset int       `json:"nextOffset,omitempty" jsonschema:"Present if the text goes on after body."`
	Outline    []heading `json:"outline,omitempty"`
}

type heading struct {
	Section int    `json:"section"`
	Level   int    `json:"level"`
	Heading string `json:"heading"`
	// Its section is the bytes [from:to], with the deeper ones.
	from, to int
}

// bareID returns the id in the address of a note, which people paste and texts have. Other texts stay as they are.
func bareID(given string) string {
	if to := markdown.TargetOf(given); to.Kind == markdown.Note {
		return to.ID
	}
	return given
}

func noteID(ctx context.Context, id string) (note.ID, error) {
	id = bareID(id)
	telemetry.Tag(ctx, telemetry.NoteTag, id)
	return param.NoteID(id)
}

func (t *Tools) readNote(ctx context.Context, actor note.Actor, in readInput) (noteText, error) {
	id, err := noteID(ctx, in.ID)
	if err != nil {
		return noteText{}, err
	}
	n, err := t.Notes.Read(ctx, actor, id, note.ToRead)
	if err == nil && in.Version != 0 && in.Version != n.Version {
		n.Version = in.Version
		n.Body, err = t.History.Text(ctx, actor, id, in.Version, note.ToRead)
	}
	if err != nil {
		return noteText{}, err
	}
	out := noteText{ID: id, Title: n.Title, Version: n.Version, Status: statusOf(&n, t.Notes.DB.Now())}
	return out, out.show(edit.PlainBreaks(n.Body), in.Section, in.Offset)
}

// show fills in the wanted part of a text.
func (out *noteText) show(text, section string, offset int) error {
	if section != "" {
		h, err := sectionOf(headings(text), section)
		if err != nil {
			return err
		}
		text = text[h.from:h.to]
	}
	if offset < 0 || offset > len(text) || offset < len(text) && !utf8.RuneStart(text[offset]) {
		return errs.Invalid("invalid-cursor", "offset is the nextOffset of an answer for the same version and section.")
	}
	if out.Body = text[offset:]; len(out.Body) <= maxRead {
		return nil
	}
	end := strings.LastIndexByte(out.Body[:maxRead], '\n') + 1
	if end < maxRead/2 {
		for end = maxRead; !utf8.RuneStart(out.Body[end]); {
			end--
		}
	}
	out.Body, out.NextOffset = out.Body[:end], offset+end
	if section == "" && offset == 0 {
		out.Outline = outline(headings(text))
	}
	return nil
}

// headings returns those of a text, with their sections.
func headings(text string) (all []heading) {
	var open []int // the sections that have not ended, the deepest last
	for _, h := range markdown.Headings(text) {
		level, from := h.Level, h.Offset
		for ; len(open) > 0 && all[open[len(open)-1]].Level >= level; open = open[:len(open)-1] {
			all[open[len(open)-1]].to = from
		}
		open = append(open, len(all))
		all = append(all, heading{Section: len(all) + 1, Level: level, Heading: note.Beginning(h.Words, note.ExcerptLength), from: from, to: len(text)})
	}
	return all
}

func outline(all []heading) []heading {
	for deepest := 6; deepest > 2 && len(all) > maxOutline; deepest-- {
		all = slices.DeleteFunc(all, func(h heading) bool { return h.Level == deepest })
	}
	return all[:min(len(all), maxOutline)]
}

// sectionOf returns the section with a number, or else the first with a heading.
func sectionOf(all []heading, wanted string) (heading, error) {
	if number, err := strconv.Atoi(wanted); err == nil && number >= 1 && number <= len(all) {
		return all[number-1], nil
	}
	for _, h := range all {
		if strings.EqualFold(h.Heading, strings.TrimSpace(strings.TrimLeft(wanted, "#"))) {
			return h, nil
		}
	}
	return heading{}, errs.NotFound("section-not-found", "The note has no such section. Read it without one to see its headings.")
}
