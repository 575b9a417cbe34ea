package task

import (
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/note"
)

// locate returns a listed task as it was and as it is. It follows the line through the edits, because its words
// do not tell it from an equal one.
func locate(tx *gorm.DB, n *note.Access, ref Ref) (was, now markdown.Task, err error) {
	present := markdown.Tasks(n.Body)
	from, err := listedVersion(tx, n, ref, present)
	if err != nil {
		return was, now, err
	}
	was, err = first(from.tasks, func(t markdown.Task) bool { return t.Line == int(ref.Line) })
	if err != nil {
		return was, now, err
	}
	paragraph := follow(from.text, was.Paragraph, from.missed)
	before, err := edit.Slice(n.Body, 0, paragraph.From)
	if err != nil || paragraph.Gone {
		return was, now, errChanged()
	}
	now, err = first(present, func(t markdown.Task) bool { return t.Paragraph.From == len(before) })
	return was, now, err
}

// version is a text of a note, and what has happened since.
type version struct {
	text   string
	tasks  []markdown.Task
	missed history.Versions
}

// listedVersion returns the version that the list showed. If its edits are not kept any more, the present one
// serves as long as it has the same tasks.
func listedVersion(tx *gorm.DB, n *note.Access, ref Ref, present []markdown.Task) (v version, err error) {
	for _, number := range []int32{ref.Latest, ref.Version, n.Version} {
		v = version{text: n.Body, tasks: present}
		if number > 0 && number < n.Version {
			v.text, v.missed, err = history.TextAndEdits(tx, &n.Note, number)
			if errs.KindOf(err) == errs.KindGone {
				continue
			}
			if err != nil {
				return v, err
			}
			v.tasks = markdown.Tasks(v.text)
		}
		if checksum(v.tasks) == ref.Checksum {
			return v, nil
		}
	}
	return v, errChanged()
}

func follow(text string, at markdown.Span, missed history.Versions) edit.Passage {
	p := edit.Passage{
		From: edit.Length(text[:at.From]), To: edit.Length(text[:at.To]), Words: edit.PlainBreaks(text[at.From:at.To]),
	}
	for _, v := range missed {
		for _, e := range v.Edits {
			if !p.Gone { // an equal line in its place is another task
				p = p.Follow(e.Change)
			}
		}
	}
	return p
}

func first(all []markdown.Task, is func(markdown.Task) bool) (markdown.Task, error) {
	at := slices.IndexFunc(all, is)
	if at < 0 {
		return markdown.Task{}, errChanged()
	}
	return all[at], nil
}
