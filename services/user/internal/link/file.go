package link

import (
	"context"
	"io"

	"noteworks.dev/services/user/internal/tenant"
)

// File is a file that the note of a link shows.
type File struct {
	Name, Type string
	Size       int64
	Content    io.ReadSeeker
	// IsOfSite means that it needs no secret.
	IsOfSite bool
}

// File returns a file that the note of a link shows now.
func (l Links) File(ctx context.Context, in tenant.ID, k Key, id string) (File, error) {
	found, err := l.findFor(ctx, in, k)
	if err != nil {
		return File{}, err
	}
	f, err := l.Notes.File(ctx, found, id)
	f.IsOfSite = found.Site != ""
	return f, hidden(err)
}
