package terminal

import (
	"context"
	"errors"
	"net/http"

	"github.com/google/uuid"

	"noteworks.dev/services/api/edit"
)

// copyOfNote is a text in an editor that never learns of other people's edits. It sends what differs between two saves
// as an edit of the latest version that it knows.
type copyOfNote struct {
	api *api
	id  string
	// text is what the editor saved last, and behind leads from there to the note's text at version.
	text    string
	behind  edit.Change
	version int
	// sent is an edit without an answer. It is repeated as it is, so that it is made once.
	sent *save
}

// save is an edit for the server, and what text and behind are after it.
type save struct {
	edit.Request
	text   string
	behind edit.Change
}

func newCopy(a *api, n *note) *copyOfNote {
	return &copyOfNote{api: a, id: n.ID, text: edit.PlainBreaks(n.Body), behind: edit.Replace(edit.Length(n.Body), 0, 0, ""), version: n.Version}
}

// save merges the editor's text into the note.
func (c *copyOfNote) save(ctx context.Context, text string) error {
	if c.sent != nil {
		if err := c.send(ctx); err != nil {
			return err
		}
	}
	if text == c.text {
		return nil
	}
	mine, behind, err := pass(edit.BetweenWords(c.text, text), c.behind)
	if err != nil {
		return err
	}
	c.sent = &save{Request: edit.Request{Version: c.version, Key: uuid.NewString(), Change: mine}, text: text, behind: behind}
	return c.send(ctx)
}

func (c *copyOfNote) send(ctx context.Context) error {
	var answer struct {
		Version  int
		Versions []edit.Version
	}
	err := c.api.call(ctx, http.MethodPost, "notes/"+c.id+"/changes", c.sent.Request, &answer)
	if refused := new(refusal); errors.As(err, &refused) && refused.status < http.StatusInternalServerError {
		c.sent = nil // it was not made, and the next save may be one that can be
	}
	if err != nil {
		return err
	}
	behind, err := c.sent.after(answer.Versions)
	if err == nil {
		c.text, c.behind, c.version, c.sent = c.sent.text, behind, answer.Version, nil
	}
	return err
}

// after returns the change from the saved text to the last of the versions, one of which has the save.
func (s *save) after(versions []edit.Version) (behind edit.Change, err error) {
	mine, behind, made := s.Change, s.behind, false
	for _, v := range versions {
		for _, e := range v.Edits {
			theirs := e.Change
			switch {
			case e.Key == s.Key:
				made = true
				continue
			case !made:
				if mine, theirs, err = pass(mine, theirs); err != nil {
					return behind, err
				}
			}
			if behind, err = behind.Compose(theirs); err != nil {
				return behind, err
			}
		}
	}
	return behind, nil
}

// pass returns each of two changes of one text as it is after the other, in the order that the server gives them.
func pass(mine, theirs edit.Change) (_, _ edit.Change, err error) {
	later, err := mine.Map(theirs, false)
	if err == nil {
		theirs, err = theirs.Map(mine, true)
	}
	return later, theirs, err
}
