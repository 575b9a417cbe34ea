package typing

import (
	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/change"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/withheld"
)

// guard checks an edit from the text before it to the one after it, and returns the withheld places that it changes.
type guard func(before string, c edit.Change, after string) ([]edit.Span, error)

// guardFor returns the guard of an edit that was not typed.
func guardFor(actor note.Actor) guard {
	return func(before string, c edit.Change, after string) ([]edit.Span, error) {
		return withheld.Check(before, c, after, actor.MayShowWithheld)
	}
}

// changeText is the only way to change a text. It gives n the text after e, and adds e to the event, from which
// plan.add makes the stored edits and the mentions. After an error, both are as they were.
func changeText(n *note.Note, event *change.Changed, e edit.Edit, after string, check guard) (err error) {
	if len(after) > note.MaxBody {
		tooLong := errs.TooLarge("body-too-long", "A body has at most %d bytes.", note.MaxBody)
		if event.Typed {
			return tooLong.WithField("change")
		}
		return tooLong
	}
	if e.Withheld, err = check(n.Body, e.Change, after); err != nil {
		return err
	}
	event.Edits = append(event.Edits, e)
	if event.Body == nil {
		event.Before, event.Edits[0].BaseChecksum = n.Body, edit.Checksum(n.Body)
	}
	n.Body, event.Body = after, &after
	return nil
}
