package transfer

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"

	archivev1 "noteworks.dev/services/api/gen/archive/v1"
	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/errs"
)

// Parts are the services that have a workspace.
type Parts struct {
	// Workspace is its id.
	Workspace string
	// Describe asks the user service.
	Describe func(ctx context.Context) (Description, error)
	// DumpUser and DumpNote are Store.Dump.
	DumpUser, DumpNote func(ctx context.Context, of Request, begun func() error, to Writer) error
}

var errOvertaken = errs.Unavailable("busy", "People are leaving or joining too often for a backup. Please try again.")

// Join writes the archive of a workspace. It writes nothing before both services have begun.
//
// The note service begins, so that the archive has everybody who wrote or got a note in it. So its snapshot may lack
// events that the user service's has: it gets the errands among them, and archives their jobs. After a new errand
// between the snapshots, both are taken again.
func Join(ctx context.Context, from Parts, source archive.Workspace, to io.Writer) (m archive.Manifest, err error) {
	const attempts = 10
	for range attempts {
		if m, err = joinOnce(ctx, from, source, to); !errors.Is(err, errOvertaken) {
			break
		}
	}
	return m, err
}

func joinOnce(ctx context.Context, from Parts, source archive.Workspace, to io.Writer) (archive.Manifest, error) {
	before, err := from.Describe(ctx)
	if err != nil {
		return archive.Manifest{}, err
	}
	var (
		out Pack
		// Each dump runs inside the other's call, and may reword the error that passes through it.
		checkErr, userErr error
	)
	bothBegun := func() error {
		if checkErr = requireNoNewErrand(ctx, from, before.Errands); checkErr == nil {
			out, checkErr = NewPack(to, source)
		}
		return checkErr
	}
	noteBegun := func() error {
		userErr = from.DumpUser(ctx, Request{Workspace: from.Workspace}, bothBegun, &out)
		return userErr
	}
	noteErr := from.DumpNote(ctx, Request{Workspace: from.Workspace, Errands: before.Errands}, noteBegun, &out)
	if err := cmp.Or(checkErr, userErr, noteErr); err != nil {
		return archive.Manifest{}, err
	}
	return out.Close()
}

func requireNoNewErrand(ctx context.Context, from Parts, known []*archivev1.Errand) error {
	now, err := from.Describe(ctx)
	for _, e := range now.Errands {
		if !slices.ContainsFunc(known, func(k *archivev1.Errand) bool { return k.GetEventId() == e.GetEventId() }) {
			return errOvertaken
		}
	}
	return err
}
