package rpc

import (
	"cmp"
	"context"
	"io"
	"math"
	"slices"
	"strings"

	"connectrpc.com/connect"
	"github.com/google/uuid"
	"google.golang.org/protobuf/types/known/timestamppb"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/note/v1/notev1connect"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/thread"
	"noteworks.dev/services/note/internal/tree"
)

// MountLinks adds LinkService to s, for the user service.
func MountLinks(
	s *rpc.Server, admit *admission.Controller,
	notes access.Notes, trees tree.Trees, threads thread.Threads, files file.Store,
) {
	service := links{admit, notes, trees, threads, files}
	options := append(s.Options(),
		connect.WithInterceptors(connect.UnaryInterceptorFunc(service.admit)),
		// Most bytes are pictures and videos, for which gzip takes much CPU and saves nothing.
		connect.WithCompressMinBytes(math.MaxInt),
	)
	s.Mount(notev1connect.NewLinkServiceHandler(service, options...))
	s.Allow("user", notev1connect.LinkServiceListReadersProcedure, notev1connect.LinkServiceGetSharedNoteProcedure,
		notev1connect.LinkServiceGetSharedPieceProcedure, notev1connect.LinkServiceAddGuestCommentProcedure)
}

type links struct {
	admission *admission.Controller
	notes     access.Notes
	trees     tree.Trees
	threads   thread.Threads
	files     file.Store
}

// ListReaders implements the RPC.
func (l links) ListReaders(ctx context.Context, req *connect.Request[notev1.ListReadersRequest]) (*connect.Response[notev1.Readers], error) {
	if !canonical(req.Msg.GetNoteId()) {
		return nil, note.ErrNotFound()
	}
	people := make([]note.PersonID, len(req.Msg.GetPersonIds()))
	for i, id := range req.Msg.GetPersonIds() {
		if !canonical(id) {
			return nil, directory.ErrNoPerson()
		}
		people[i] = note.PersonID(id)
	}
	may, err := l.notes.MayShare(ctx, note.WorkspaceID(req.Msg.GetWorkspaceId()), note.ID(req.Msg.GetNoteId()), people)
	if err != nil {
		return nil, err
	}
	readers := &notev1.Readers{}
	for person, share := range may {
		readers.Readers = append(readers.Readers, &notev1.Reader{PersonId: string(person), MayShare: share})
	}
	return connect.NewResponse(readers), nil
}

// linkRequest names a note that a link is asked for.
type linkRequest interface {
	GetWorkspaceId() string
	GetPersonId() string
	GetNoteId() string
	GetTopId() string
}

// admit makes two flows of the visitors of a workspace's links, so that files do not delay pages.
func (l links) admit(next connect.UnaryFunc) connect.UnaryFunc {
	return func(ctx context.Context, req connect.AnyRequest) (connect.AnyResponse, error) {
		visit, ok := req.Any().(linkRequest)
		if !ok {
			return next(ctx, req)
		}
		visitors := note.Actor{Workspace: note.WorkspaceID(visit.GetWorkspaceId())}
		kind := admission.Ordinary
		if req.Spec().Procedure == notev1connect.LinkServiceGetSharedPieceProcedure {
			kind = admission.Piece
		}
		ctx, done, err := l.admission.Admit(ctx, visitors, kind, 0)
		if err != nil {
			return nil, err
		}
		defer done()
		return next(ctx, req)
	}
}

// linkOf returns who has made the link, and the link's own note.
func linkOf(m linkRequest) (creator note.Actor, top note.ID, err error) {
	creator = note.Actor{Person: note.PersonID(m.GetPersonId()), Workspace: note.WorkspaceID(m.GetWorkspaceId())}
	top = note.ID(cmp.Or(m.GetTopId(), m.GetNoteId()))
	if !canonical(m.GetNoteId()) || !canonical(string(top)) || !canonical(m.GetPersonId()) {
		return creator, top, note.ErrNotFound()
	}
	return creator, top, nil
}

// open returns who has made the link, and the note as the link shows it.
func (l links) open(ctx context.Context, m linkRequest) (note.Actor, note.Access, error) {
	actor, top, err := linkOf(m)
	if err != nil {
		return actor, note.Access{}, err
	}
	found, err := l.trees.Published(ctx, actor, top, note.ID(m.GetNoteId()))
	if err != nil || !markdown.MayHaveView(found.Body) {
		return actor, found, err
	}
	release, err := l.admission.Reserve(ctx, admission.Parsing, len(found.Body))
	if err != nil {
		return actor, note.Access{}, err
	}
	defer release()
	found.Body = markdown.EmptyViews(found.Body)
	return actor, found, nil
}

func titleMessages(titles []access.Title) (all []*notev1.SharedTitle) {
	for _, t := range titles {
		all = append(all, &notev1.SharedTitle{Id: string(t.ID), Title: t.Title})
	}
	return all
}

// GetSharedNote implements the RPC.
func (l links) GetSharedNote(ctx context.Context, req *connect.Request[notev1.GetSharedNoteRequest]) (*connect.Response[notev1.SharedNote], error) {
	m := req.Msg
	actor, found, err := l.open(ctx, m)
	if err != nil {
		return nil, err
	}
	shared := &notev1.SharedNote{Title: found.Title, Body: found.Body, UpdatedAt: timestamppb.New(found.UpdatedAt)}
	if m.GetTopId() != "" {
		linked, err := l.admission.LinkedIDs(ctx, found.Body, markdown.Note)
		if err != nil {
			return nil, err
		}
		ways, err := l.trees.Ways(ctx, actor, note.ID(m.GetTopId()), found.ID, linked)
		if err != nil {
			return nil, err
		}
		shared.Above, shared.Children, shared.Linked = titleMessages(ways.Above), titleMessages(ways.Children), titleMessages(ways.Linked)
	}
	if !m.GetWithThreads() {
		return connect.NewResponse(shared), nil
	}
	release, err := l.threads.Reserve(ctx, l.admission, actor, found.ID)
	if err != nil {
		return nil, err
	}
	defer release()
	threads, err := l.threads.List(ctx, actor, found.ID)
	if err != nil {
		return nil, err
	}
	for _, t := range threads {
		if t.IsPublic() {
			shared.Threads = append(shared.Threads, threadMessage(&t, found.Body))
		}
	}
	return connect.NewResponse(shared), nil
}

// GetSharedPiece implements the RPC.
func (l links) GetSharedPiece(ctx context.Context, req *connect.Request[notev1.GetSharedPieceRequest]) (*connect.Response[notev1.SharedPiece], error) {
	m := req.Msg
	if !canonical(m.GetFileId()) {
		return nil, file.ErrNotFound()
	}
	actor, top, err := linkOf(m)
	if err != nil {
		return nil, err
	}
	if err := l.trees.CheckPublished(ctx, actor, top, note.ID(m.GetNoteId())); err != nil {
		return nil, err
	}
	has, err := l.files.Has(ctx, actor.Workspace, note.ID(m.GetNoteId()), file.ID(m.GetFileId()))
	if err != nil || !has {
		return nil, cmp.Or(err, file.ErrNotFound())
	}
	if m.GetNumber() == 0 { // every download begins with it
		if err := l.requireShown(ctx, m); err != nil {
			return nil, err
		}
	}
	f, content, err := l.files.Open(ctx, actor, file.ID(m.GetFileId()))
	if err != nil {
		return nil, err
	}
	if _, err := content.Seek(m.GetNumber()*file.PieceSize, io.SeekStart); err != nil {
		return nil, file.ErrNotFound()
	}
	data, err := io.ReadAll(io.LimitReader(content, file.PieceSize))
	return connect.NewResponse(&notev1.SharedPiece{Name: f.Name, Type: f.Type, Size: f.Size, Data: data}), err
}

// requireShown returns an error unless the note's text shows the file.
func (l links) requireShown(ctx context.Context, m *notev1.GetSharedPieceRequest) error {
	_, shared, err := l.open(ctx, m)
	if err != nil {
		return err
	}
	shown, err := l.admission.LinkedIDs(ctx, shared.Body, markdown.File)
	if err != nil || !slices.Contains(shown, m.GetFileId()) {
		return cmp.Or(err, file.ErrNotFound())
	}
	return nil
}

// AddGuestComment implements the RPC.
func (l links) AddGuestComment(ctx context.Context, req *connect.Request[notev1.AddGuestCommentRequest]) (*connect.Response[notev1.SharedThread], error) {
	m := req.Msg
	switch {
	case !canonical(m.GetNoteId()) || !canonical(m.GetPersonId()):
		return nil, note.ErrNotFound()
	case m.GetThreadId() != "" && !canonical(m.GetThreadId()):
		return nil, thread.ErrNoThread()
	case !canonical(m.GetCommentId()) || !canonical(m.GetLinkId()) || m.GetName() == "":
		return nil, errs.Invalid("invalid-id", "A new comment has an id, a link and the name of its author.")
	}
	actor, shared, err := l.open(ctx, m)
	if err != nil {
		return nil, err
	}
	actor.Guest = &note.Guest{Link: note.PersonID(m.GetLinkId()), Name: m.GetName()}
	var t thread.Thread
	if m.GetThreadId() == "" {
		t, err = l.threads.Start(ctx, actor, shared.ID, thread.ID(m.GetCommentId()), nil, m.GetBody())
	} else {
		t, err = l.threads.Reply(ctx, actor, shared.ID, thread.ID(m.GetThreadId()), thread.CommentID(m.GetCommentId()), m.GetBody())
	}
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(threadMessage(&t, shared.Body)), nil
}

// threadMessage returns a thread as a public link shows it. A link shows no deleted text, so the quote is
// left out unless body, the note's text, has all of it.
func threadMessage(t *thread.Thread, body string) *notev1.SharedThread {
	m := &notev1.SharedThread{Id: string(t.ID)}
	if strings.Contains(body, t.Quote) {
		m.Quote = t.Quote
	}
	for _, c := range t.Comments {
		m.Comments = append(m.Comments, &notev1.SharedComment{
			Id: string(c.ID), AuthorName: t.AuthorOf(c), Guest: c.Guest != "", Body: c.Body, CreatedAt: timestamppb.New(c.CreatedAt),
		})
	}
	return m
}

// canonical reports whether id is a UUID in its only accepted spelling.
func canonical(id string) bool {
	parsed, err := uuid.Parse(id)
	return err == nil && parsed.String() == id
}
