package terminal

import (
	"context"
	"errors"
	"net/http"

	"github.com/google/uuid"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/noteworks/client"
)

// copyOfNote is a text in an editor that never learns of other people's edits. It sends what differs between two saves
// as a late change, which the server merges by sentences.
type copyOfNote struct {
	api *api
	id  string
	// text is what the editor saved last, and version the first one that has it.
	text    string
	version int
	// sent is a save without a response. It is repeated as it is, so that it is made once.
	sent *save
	// merged means that the note has more than the editor.
	merged    bool
	conflicts []conflict
}

// save is a request, and the editor's text after it.
type save struct {
	Version int        `json:"version"`
	Base    string     `json:"base"`
	Edits   []lateEdit `json:"edits"`
	text    string
}

type lateEdit struct {
	Key    string      `json:"key"`
	Change edit.Change `json:"change"`
}

// conflict is a change that has become a suggestion, because the note has other new words there.
type conflict struct {
	ThreadID string `json:"threadId"`
	Saved    string `json:"saved"`
	Late     string `json:"late"`
}

func newCopy(a *api, n *note) *copyOfNote {
	return &copyOfNote{api: a, id: n.ID, text: edit.PlainBreaks(n.Body), version: n.Version}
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
	c.sent = &save{Version: c.version, Base: c.text, Edits: []lateEdit{{uuid.NewString(), edit.BetweenWords(c.text, text)}}, text: text}
	return c.send(ctx)
}

func (c *copyOfNote) send(ctx context.Context) error {
	var answer struct {
		Note      note
		Conflicts []conflict
	}
	err := c.api.Call(ctx, http.MethodPost, "notes/"+c.id+"/changes/merge", c.sent, &answer)
	refused, ok := errors.AsType[*client.RefusalError](err)
	if ok && refused.Status < http.StatusInternalServerError {
		c.sent = nil // it was not made, and the next save may be one that can be
	}
	if err != nil {
		return err
	}
	c.text, c.version, c.sent = c.sent.text, answer.Note.Version, nil
	c.merged, c.conflicts = edit.PlainBreaks(answer.Note.Body) != c.text, append(c.conflicts, answer.Conflicts...)
	return nil
}
