package link

import (
	"context"
	"time"

	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
)

// Thread is a discussion of a note, as people with a link see it.
type Thread struct {
	ID string
	// Quote are the words that it is about; empty for the whole note, and if the note has lost some of them.
	Quote    string
	Comments []ThreadComment
}

// ThreadComment is a comment in a thread. A guest is an author without an account.
type ThreadComment struct {
	ID, Author string
	Guest      bool
	Body       string
	CreatedAt  time.Time
}

// Comment is a new comment by somebody without an account.
type Comment struct {
	ID     string // a UUID; empty for a new one
	Thread string // empty for a new one about the whole note
	Name   string
	Body   string
}

// Comment adds a comment to the note of a link, if it allows that. A second call with the same id
// changes nothing. The note service checks the text and the ids.
func (l Links) Comment(ctx context.Context, in tenant.ID, k Key, c Comment) (Thread, error) {
	name, err := person.ParseName(c.Name)
	if err != nil {
		return Thread{}, err
	}
	c.Name = string(name)
	if c.ID == "" {
		c.ID = postgres.NewID[string]()
	}
	found, err := l.findFor(ctx, in, k)
	if err == nil && found.Role != Commenter {
		err = errReadOnly
	}
	if err != nil {
		return Thread{}, err
	}
	t, err := l.Notes.Comment(ctx, found, c)
	return t, hidden(err)
}
