package thread

import (
	"fmt"
	"strings"
	"time"

	"github.com/google/uuid"
	"gorm.io/gorm"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
)

// Imported is a thread that comes with a new note. All its comments are the importer's. Visitors do not get it,
// because nothing says whether they did at its source.
type Imported struct {
	// Quote is the words that it is about.
	Quote    string
	Comments []string
	Resolved bool
}

// OfNewNote checks the threads of a note with this body, and prepares them for SaveNew.
func OfNewNote(actor note.Actor, body string, given []Imported, now time.Time) ([]Thread, error) {
	var (
		all   []Thread
		bytes int64
	)
	for i, one := range given {
		t, err := one.thread(actor, now.Add(time.Duration(i)*time.Microsecond)) // which keeps their order
		if err != nil {
			return nil, err
		}
		t.anchorAt(body, one.Quote)
		all = append(all, t)
		bytes += int64(rowOf(actor.Workspace, "", &t).size())
		if err := checkLimits(len(all), bytes); err != nil {
			return nil, err
		}
	}
	return all, nil
}

func (from Imported) thread(actor note.Actor, now time.Time) (Thread, error) {
	t := Thread{Revision: 1, CreatedAt: now}
	if n := len(from.Comments); n == 0 || n > MaxComments {
		return t, errs.Conflict("too-many-comments", "A thread has 1 to %d comments.", MaxComments)
	}
	for _, text := range from.Comments {
		if err := checkComment(text); err != nil {
			return t, err
		}
		t.Comments = append(t.Comments, newComment(actor, CommentID(uuid.NewString()), Text{Body: text}, now))
	}
	t.ID = ID(t.Comments[0].ID)
	t.setSubject(Withheld)
	if from.Resolved {
		t.ResolvedAt, t.ResolvedBy = now, actor.Person
	}
	return t, nil
}

// anchorAt places a thread at the first place of words, if the body has them.
func (t *Thread) anchorAt(body, words string) {
	if before, _, found := strings.Cut(body, words); found && words != "" {
		t.Quote, t.Anchor = note.Beginning(words, maxQuote), &Anchor{Version: 1}
		t.Anchor.place(edit.Length(before), words)
	}
}

// SaveNew saves threads in the transaction that creates their note. That needs no events: nobody has it open.
func SaveNew(tx *gorm.DB, in note.WorkspaceID, id note.ID, threads []Thread) error {
	if len(threads) == 0 {
		return nil
	}
	var rows []*row
	for i := range threads {
		rows = append(rows, rowOf(in, id, &threads[i]))
	}
	if err := tx.Create(rows).Error; err != nil {
		return fmt.Errorf("save the threads of note %s: %w", id, err)
	}
	return nil
}
