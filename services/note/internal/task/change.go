package task

import (
	"context"
	"slices"
	"strings"

	"github.com/google/uuid"
	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/typing"
)

// Change has the new values of a task; nil for those that stay.
type Change struct {
	Done *bool
	Due  *string // empty removes the date
}

func errChanged() error {
	return errs.Conflict("task-changed", "Somebody has changed or deleted this task meanwhile, so nothing was done.")
}

// Change edits a listed task, and returns it as it is then.
func (s Tasks) Change(ctx context.Context, actor note.Actor, id note.ID, ref Ref, c Change) (Task, error) {
	if err := c.check(); err != nil {
		return Task{}, err
	}
	var box int // the change leaves it in its place
	n, err := typing.Amend(ctx, s.DB, actor, id, func(tx *gorm.DB, n *note.Access) (*typing.Amendment, error) {
		was, now, err := locate(tx, n, ref)
		if err != nil {
			return nil, err
		}
		if !c.fits(was, now) {
			return nil, errChanged()
		}
		box = now.Paragraph.From
		change, err := c.edit(n.Body, was, now)
		if err != nil || change.Empty() {
			return nil, err
		}
		return &typing.Amendment{Change: change, Key: uuid.NewString()}, nil
	})
	if err != nil {
		return Task{}, err
	}
	return taskAt(&n, box)
}

func (c Change) check() error {
	switch {
	case c.Done == nil && c.Due == nil:
		return errs.Invalid("nothing-to-change", "Give done or due.")
	case c.Due != nil && *c.Due != "" && !markdown.IsDay(*c.Due):
		return errs.Invalid("invalid-due", "A date is written as YYYY-MM-DD.").WithField("due")
	}
	return nil
}

// fits reports whether a task is as it was listed, except for its box and for what an equal request has done.
func (c Change) fits(was, now markdown.Task) bool {
	sameDate := now.Due == was.Due || c.Due != nil && now.Due == *c.Due
	return sameDate && now.Words == was.Words && slices.Equal(now.People, was.People)
}

// edit replaces as little as it can, so that what others type in the line stays. A task that returns to its
// listed state gets its listed box again, such as "[/]".
func (c Change) edit(text string, listed, t markdown.Task) (edit.Change, error) {
	length := edit.Length(text)
	tick, date := edit.Replace(length, 0, 0, ""), edit.Replace(length, 0, 0, "")
	replace := func(at markdown.Span, by string) edit.Change {
		return edit.Replace(length, edit.Length(text[:at.From]), edit.Length(text[:at.To]), by)
	}
	if c.Done != nil && *c.Done != t.Done {
		mark := map[bool]string{true: "x", false: " "}[*c.Done]
		if *c.Done == listed.Done {
			mark = string(listed.Mark)
		}
		tick = replace(markdown.Span{From: t.Paragraph.From + 1, To: t.Paragraph.From + 2}, mark)
	}
	switch {
	case c.Due == nil || *c.Due == t.Due:
	case t.Due == "":
		date = replace(markdown.Span{From: t.Paragraph.To, To: t.Paragraph.To}, " "+markdown.DueSign+" "+*c.Due)
	case *c.Due != "":
		from := t.Date.From + strings.Index(text[t.Date.From:], t.Due)
		date = replace(markdown.Span{From: from, To: from + len(t.Due)}, *c.Due)
	case t.Words == "":
		return date, errs.Invalid("invalid-due", "This task has only its date. Change it in its note.").WithField("due")
	default:
		date = replace(dateWithSpace(text, t), "")
	}
	return tick.Compose(date) // a tick moves nothing
}

// dateWithSpace returns the date with the space that would be left over. That after the box stays.
func dateWithSpace(text string, t markdown.Task) markdown.Span {
	at := t.DateToRemove([]byte(text))
	endsLine := at.To == len(text) || text[at.To] == '\n' || text[at.To] == '\r'
	switch {
	case text[at.From-1] != ' ':
	case strings.HasPrefix(text[at.To:], " "):
		at.To++
	case endsLine && at.From > t.Paragraph.From+len("[ ] "):
		at.From--
	}
	return at
}

// taskAt returns the task whose box is at an offset, for an editor.
func taskAt(n *note.Access, box int) (Task, error) {
	all := markdown.Tasks(n.Body)
	t, err := first(all, func(t markdown.Task) bool { return t.Paragraph.From == box })
	line := int32(t.Line) //nolint:gosec // a body has at most 1 MiB
	return Task{
		Note: n.ID, NoteTitle: n.Title,
		Ref:     Ref{Version: n.Version, Line: line, Latest: n.Version, Checksum: checksum(all)},
		Heading: plain(t.Heading, maxHeading), Parent: plain(t.Parent, maxHeading),
		Text: plain(t.Words, maxText), Markdown: note.Beginning(t.Words, maxMarkdown),
		Done: t.Done, Cancelled: t.Cancelled, Due: t.Due, Assignees: t.People, CanEdit: true,
	}, err
}
