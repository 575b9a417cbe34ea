package rpc

import (
	"cmp"
	"context"
	"math"
	"strings"
	"time"
	"unicode/utf8"

	"connectrpc.com/connect"
	"github.com/google/uuid"
	"google.golang.org/protobuf/types/known/timestamppb"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/note/v1/notev1connect"
	"noteworks.dev/services/api/site"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/file"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/publish"
	"noteworks.dev/services/note/internal/thread"
)

// MountLinks adds LinkService to s, for the user service.
func MountLinks(s *rpc.Server, admit *admission.Controller, notes access.Notes, pages publish.Pages) {
	service := links{admit, notes, pages}
	options := append(s.Options(),
		connect.WithInterceptors(connect.UnaryInterceptorFunc(service.admit)),
		// Most bytes are pictures and videos, for which gzip takes much CPU and saves nothing.
		connect.WithCompressMinBytes(math.MaxInt),
	)
	s.Mount(notev1connect.NewLinkServiceHandler(service, options...))
	s.Allow("user", notev1connect.LinkServiceListReadersProcedure, notev1connect.LinkServiceGetSharedNoteProcedure,
		notev1connect.LinkServiceGetSharedPieceProcedure, notev1connect.LinkServiceAddGuestCommentProcedure,
		notev1connect.LinkServiceListSharedPagesProcedure)
}

type links struct {
	admission *admission.Controller
	notes     access.Notes
	pages     publish.Pages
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
	in, id := note.WorkspaceID(req.Msg.GetWorkspaceId()), note.ID(req.Msg.GetNoteId())
	may, present, err := l.notes.MayShare(ctx, in, id, people)
	if err != nil {
		return nil, err
	}
	readers := &notev1.Readers{Present: present}
	if len(may) > 0 && req.Msg.GetWithGranting() {
		if readers.AboveIds, err = l.notes.GrantingAbove(ctx, in, id); err != nil {
			return nil, err
		}
	}
	if !present {
		if readers.Deleted, err = l.notes.IsDeleted(ctx, in, id); err != nil {
			return nil, err
		}
	}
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

func linkOf(m linkRequest) (publish.Link, error) {
	top := cmp.Or(m.GetTopId(), m.GetNoteId())
	if !canonical(m.GetNoteId()) || !canonical(top) || !canonical(m.GetPersonId()) {
		return publish.Link{}, note.ErrNotFound()
	}
	creator := note.Actor{Person: note.PersonID(m.GetPersonId()), Workspace: note.WorkspaceID(m.GetWorkspaceId())}
	return publish.Link{Creator: creator, Note: note.ID(top), WithBelow: m.GetTopId() != ""}, nil
}

// timeOf returns the zero time for nil.
func timeOf(t *timestamppb.Timestamp) time.Time {
	if t == nil {
		return time.Time{}
	}
	return t.AsTime()
}

func titleMessages(titles []publish.Title) (all []*notev1.SharedTitle) {
	for _, t := range titles {
		all = append(all, titleMessage(t))
	}
	return all
}

func titleMessage(t publish.Title) *notev1.SharedTitle {
	return &notev1.SharedTitle{Id: string(t.ID), Title: t.Title}
}

func pageMessages(entries []publish.Entry) (all []*notev1.SharedPage) {
	for _, e := range entries {
		all = append(all, &notev1.SharedPage{
			Id: string(e.ID), Title: e.Title, Depth: e.Depth, HasChildren: e.HasChildren,
			UpdatedAt: timestamppb.New(e.UpdatedAt), Excerpt: e.Excerpt,
		})
	}
	return all
}

// ListSharedPages implements the RPC.
func (l links) ListSharedPages(
	ctx context.Context, req *connect.Request[notev1.ListSharedPagesRequest],
) (*connect.Response[notev1.SharedPages], error) {
	link, err := linkOf(req.Msg)
	if err != nil {
		return nil, err
	}
	var list publish.List
	switch words := req.Msg.GetWords(); {
	case words == "":
		list, err = l.pages.List(ctx, link)
	case utf8.RuneCountInString(words) > param.MaxQuery || strings.ContainsAny(words, "\x00\n"):
		err = errs.Invalid("invalid-q", "A search is one line of at most %d characters.", param.MaxQuery).WithField("q")
	default:
		list, err = l.pages.Search(ctx, link, words)
	}
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(&notev1.SharedPages{Pages: pageMessages(list.Entries), Truncated: list.Truncated}), nil
}

// GetSharedNote implements the RPC.
func (l links) GetSharedNote(ctx context.Context, req *connect.Request[notev1.GetSharedNoteRequest]) (*connect.Response[notev1.SharedNote], error) {
	link, err := linkOf(req.Msg)
	if err != nil {
		return nil, err
	}
	link.WithThreads, link.CreatedAt = req.Msg.GetWithThreads(), timeOf(req.Msg.GetLinkCreatedAt())
	page, err := l.pages.Read(ctx, link, note.ID(req.Msg.GetNoteId()))
	if err != nil {
		return nil, err
	}
	shared := &notev1.SharedNote{
		Title: page.Title, Body: page.Text, UpdatedAt: timestamppb.New(page.UpdatedAt),
		Above: titleMessages(page.Above), Children: titleMessages(page.Children), Linked: titleMessages(page.Linked),
		Tree: pageMessages(page.Tree), Previous: titleMessage(page.Previous), Next: titleMessage(page.Next),
	}
	shared.Retired = page.Retired
	if r := page.Replacement; r != nil {
		shared.Replacement = &notev1.SharedTitle{Id: string(r.ID), Title: r.Title}
	}
	isMoved := site.IsMoved(req.Msg.GetSegment(), page.Title, string(page.ID))
	if format := req.Msg.GetRender(); format != "" && !isMoved {
		rendered, err := l.pages.Render(ctx, page, format)
		if err != nil {
			return nil, err
		}
		shared.Rendered = &rendered
		if shared.Language, err = l.pages.Language(ctx, link); err != nil {
			return nil, err
		}
	}
	for _, t := range page.Threads {
		shared.Threads = append(shared.Threads, threadMessage(t))
	}
	return connect.NewResponse(shared), nil
}

// GetSharedPiece implements the RPC.
func (l links) GetSharedPiece(ctx context.Context, req *connect.Request[notev1.GetSharedPieceRequest]) (*connect.Response[notev1.SharedPiece], error) {
	m := req.Msg
	if !canonical(m.GetFileId()) {
		return nil, file.ErrNotFound()
	}
	link, err := linkOf(m)
	if err != nil {
		return nil, err
	}
	p, err := l.pages.ReadPiece(ctx, link, note.ID(m.GetNoteId()), file.ID(m.GetFileId()), m.GetNumber())
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(&notev1.SharedPiece{Name: p.Name, Type: p.Type, Size: p.Size, Data: p.Data}), nil
}

// AddGuestComment implements the RPC.
func (l links) AddGuestComment(ctx context.Context, req *connect.Request[notev1.AddGuestCommentRequest]) (*connect.Response[notev1.SharedThread], error) {
	m := req.Msg
	link, err := linkOf(m)
	switch {
	case err != nil:
		return nil, err
	case m.GetThreadId() != "" && !canonical(m.GetThreadId()):
		return nil, thread.ErrNoThread()
	case !canonical(m.GetCommentId()) || !canonical(m.GetLinkId()) || m.GetName() == "":
		return nil, errs.Invalid("invalid-id", "A new comment has an id, a link and the name of its author.")
	}
	link.CreatedAt = timeOf(m.GetLinkCreatedAt())
	t, err := l.pages.AddComment(ctx, link, note.ID(m.GetNoteId()), publish.CommentParams{
		Author: note.Guest{Link: note.PersonID(m.GetLinkId()), Name: m.GetName()},
		Thread: thread.ID(m.GetThreadId()), ID: thread.CommentID(m.GetCommentId()), Body: m.GetBody(),
	})
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(threadMessage(t)), nil
}

func threadMessage(t publish.Thread) *notev1.SharedThread {
	m := &notev1.SharedThread{Id: string(t.ID), Quote: t.Quote}
	for _, c := range t.Comments {
		m.Comments = append(m.Comments, &notev1.SharedComment{
			Id: string(c.ID), AuthorName: c.Author, Guest: c.ByVisitor, Body: c.Body,
			CreatedAt: timestamppb.New(c.CreatedAt),
		})
	}
	return m
}

// canonical reports whether id is a UUID in its only accepted spelling.
func canonical(id string) bool {
	parsed, err := uuid.Parse(id)
	return err == nil && parsed.String() == id
}
