package rpc

import (
	"cmp"
	"context"
	"slices"
	"time"

	"connectrpc.com/connect"
	"google.golang.org/protobuf/types/known/timestamppb"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/note/v1/notev1connect"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/api/gen/user/v1/userv1connect"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/link"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/push"
	"noteworks.dev/services/user/internal/tenant"
)

// maxNote is the maximum size of an answer with a note, in bytes: a body of 1 MiB, its HTML, comments
// of 4 MiB, and titles.
const maxNote = 16 << 20

// linkTimeout is for public pages and files. A large note waits for memory in the note service, and is parsed there.
const linkTimeout = 8 * time.Second

// Notes implements link.Notes and webpush.Notes with calls to the note service.
type Notes struct {
	links         notev1connect.LinkServiceClient
	notifications notev1connect.NotificationServiceClient
	guests        notev1connect.GuestServiceClient
}

// NewNotes returns a client for the note service at cfg.URL.
func NewNotes(cfg rpc.Config, tel *telemetry.Telemetry) *Notes {
	client, options := rpc.NewClient(cfg, tel)
	return &Notes{
		notifications: notev1connect.NewNotificationServiceClient(client, cfg.URL, options...),
		guests:        notev1connect.NewGuestServiceClient(client, cfg.URL, options...),
		links:         notev1connect.NewLinkServiceClient(client, cfg.URL, append(options, connect.WithReadMaxBytes(maxNote))...),
	}
}

// Collaborators is for account.Accounts. Without a note service, which nil stands for, there are none.
func (n *Notes) Collaborators(ctx context.Context, in tenant.ID, guest person.ID) (all []person.ID, err error) {
	if n == nil {
		return nil, nil
	}
	res, err := n.guests.ListAcquaintances(ctx, connect.NewRequest(&notev1.ListAcquaintancesRequest{WorkspaceId: string(in), PersonId: string(guest)}))
	if err != nil {
		return nil, err
	}
	for _, id := range res.Msg.GetPersonIds() {
		all = append(all, person.ID(id))
	}
	return all, nil
}

// MayShare implements link.Notes.
func (n *Notes) MayShare(ctx context.Context, in tenant.ID, note link.NoteID, people ...person.ID) (map[person.ID]bool, error) {
	request := &notev1.ListReadersRequest{WorkspaceId: string(in), NoteId: string(note)}
	for _, id := range people {
		request.PersonIds = append(request.PersonIds, string(id))
	}
	res, err := n.links.ListReaders(ctx, connect.NewRequest(request))
	if err != nil {
		return nil, err
	}
	may := map[person.ID]bool{}
	for _, r := range res.Msg.GetReaders() {
		may[person.ID(r.GetPersonId())] = r.GetMayShare()
	}
	return may, nil
}

// Granting implements link.Notes.
func (n *Notes) Granting(ctx context.Context, in tenant.ID, note link.NoteID, who person.ID) ([]string, error) {
	res, err := n.links.ListReaders(ctx, connect.NewRequest(&notev1.ListReadersRequest{
		WorkspaceId: string(in), NoteId: string(note), PersonIds: []string{string(who)}, WithGranting: true,
	}))
	if err != nil {
		return nil, err
	}
	if len(res.Msg.GetReaders()) == 0 {
		return nil, link.ErrNoNote
	}
	return append([]string{string(note)}, res.Msg.GetAboveIds()...), nil
}

// HasLost implements link.Notes.
func (n *Notes) HasLost(ctx context.Context, in tenant.ID, note link.NoteID, who person.ID) (bool, error) {
	request := &notev1.ListReadersRequest{
		WorkspaceId: string(in), NoteId: string(note), PersonIds: []string{string(who)},
	}
	res, err := n.links.ListReaders(ctx, connect.NewRequest(request))
	if err != nil {
		return false, err
	}
	return res.Msg.GetPresent() && !slices.ContainsFunc(res.Msg.GetReaders(), (*notev1.Reader).GetMayShare), nil
}

// IsDeleted implements link.Notes.
func (n *Notes) IsDeleted(ctx context.Context, in tenant.ID, note link.NoteID) (bool, error) {
	request := &notev1.ListReadersRequest{WorkspaceId: string(in), NoteId: string(note)}
	res, err := n.links.ListReaders(ctx, connect.NewRequest(request))
	if err != nil {
		return false, err
	}
	return res.Msg.GetDeleted(), nil
}

// Read implements link.Notes.
func (n *Notes) Read(ctx context.Context, by link.Link, as link.Rendering) (link.Note, error) {
	ctx = rpc.WithLongerTimeout(ctx, linkTimeout)
	res, err := n.links.GetSharedNote(ctx, connect.NewRequest(&notev1.GetSharedNoteRequest{
		WorkspaceId: string(by.Workspace), NoteId: string(by.Page), TopId: topOf(by), PersonId: string(by.By), WithThreads: by.Role == link.Commenter,
		Render: as.Format, Segment: as.Segment, LinkCreatedAt: timestamppb.New(by.CreatedAt),
	}))
	if err != nil {
		return link.Note{}, err
	}
	read := link.Note{Title: res.Msg.GetTitle(), Body: res.Msg.GetBody(), UpdatedAt: res.Msg.GetUpdatedAt().AsTime()}
	read.ID, read.Rendered, read.Language = string(by.Page), res.Msg.Rendered, res.Msg.GetLanguage()
	read.Retired, read.Replacement = res.Msg.GetRetired(), title(res.Msg.GetReplacement())
	for _, t := range res.Msg.GetThreads() {
		read.Threads = append(read.Threads, thread(t))
	}
	if by.Below {
		read.Navigation = &link.Navigation{Above: titles(res.Msg.GetAbove()), Children: titles(res.Msg.GetChildren()), Linked: titles(res.Msg.GetLinked())}
		read.Navigation.Tree = pages(res.Msg.GetTree())
		read.Navigation.Previous, read.Navigation.Next = title(res.Msg.GetPrevious()), title(res.Msg.GetNext())
	}
	return read, nil
}

// topOf returns the note of a link that also shows those below it.
func topOf(l link.Link) string {
	if !l.Below {
		return ""
	}
	return string(l.Note)
}

func titles(messages []*notev1.SharedTitle) (all []link.Title) {
	for _, m := range messages {
		all = append(all, title(m))
	}
	return all
}

func title(m *notev1.SharedTitle) link.Title { return link.Title{ID: m.GetId(), Title: m.GetTitle()} }

// Pages implements link.Notes.
func (n *Notes) Pages(ctx context.Context, by link.Link, words string) (link.Pages, error) {
	ctx = rpc.WithLongerTimeout(ctx, linkTimeout)
	res, err := n.links.ListSharedPages(ctx, connect.NewRequest(&notev1.ListSharedPagesRequest{
		WorkspaceId: string(by.Workspace), NoteId: string(by.Note), TopId: topOf(by), PersonId: string(by.By),
		Words: words,
	}))
	if err != nil {
		return link.Pages{}, err
	}
	return link.Pages{Items: pages(res.Msg.GetPages()), Truncated: res.Msg.GetTruncated()}, nil
}

func pages(messages []*notev1.SharedPage) (all []link.Page) {
	for _, m := range messages {
		all = append(all, link.Page{
			ID: m.GetId(), Title: m.GetTitle(), Excerpt: m.GetExcerpt(), Depth: int(m.GetDepth()),
			HasChildren: m.GetHasChildren(), UpdatedAt: m.GetUpdatedAt().AsTime(),
		})
	}
	return all
}

// Comment implements link.Notes.
func (n *Notes) Comment(ctx context.Context, by link.Link, c link.Comment) (link.Thread, error) {
	res, err := n.links.AddGuestComment(ctx, connect.NewRequest(&notev1.AddGuestCommentRequest{
		WorkspaceId: string(by.Workspace), NoteId: string(by.Page), TopId: topOf(by), PersonId: string(by.By), LinkId: string(by.ID),
		Name: c.Name, ThreadId: c.Thread, CommentId: c.ID, Body: c.Body, LinkCreatedAt: timestamppb.New(by.CreatedAt),
	}))
	if err != nil {
		return link.Thread{}, err
	}
	return thread(res.Msg), nil
}

// Unread implements webpush.Notes.
func (n *Notes) Unread(ctx context.Context, about push.Notification) (push.Content, error) {
	res, err := n.notifications.GetUnreadNotification(ctx, connect.NewRequest(&notev1.GetUnreadNotificationRequest{
		WorkspaceId: string(about.Workspace), PersonId: string(about.Person), NotificationId: about.ID,
	}))
	if err != nil {
		return push.Content{}, err
	}
	return push.Content{Kind: kindOf(res.Msg), By: res.Msg.GetActorName(), Quote: res.Msg.GetQuote()}, nil
}

// kindOf returns push.Content.Kind.
func kindOf(n *notev1.Notification) string {
	switch {
	case n.GetTasksDue():
		return "due"
	case n.GetAssigned():
		return "task"
	case n.GetChanges():
		return "changes"
	}
	return cmp.Or(n.GetOutcome(), n.GetKind())
}

// CountUnread implements smtp.Unread.
func (n *Notes) CountUnread(ctx context.Context, in tenant.ID, who person.ID) (int, []string, error) {
	res, err := n.notifications.CountUnreadNotifications(ctx, connect.NewRequest(&notev1.CountUnreadNotificationsRequest{WorkspaceId: string(in), PersonId: string(who)}))
	if err != nil {
		return 0, nil, err
	}
	return int(res.Msg.GetCount()), res.Msg.GetQuotes(), nil
}

func thread(m *notev1.SharedThread) link.Thread {
	t := link.Thread{ID: m.GetId(), Quote: m.GetQuote()}
	for _, c := range m.GetComments() {
		t.Comments = append(t.Comments, link.ThreadComment{
			ID: c.GetId(), Author: c.GetAuthorName(), Guest: c.GetGuest(), Body: c.GetBody(), CreatedAt: c.GetCreatedAt().AsTime(),
		})
	}
	return t
}

// ListPublishers implements the RPC.
func (s *directoryService) ListPublishers(ctx context.Context, req *connect.Request[userv1.ListPublishersRequest]) (*connect.Response[userv1.Publishers], error) {
	in, err := tenantID(req.Msg.GetWorkspaceId())
	if err != nil {
		return nil, err
	}
	const most = 100 // a path has fewer
	notes := req.Msg.GetNoteIds()
	if len(notes) > most || slices.ContainsFunc(notes, func(id string) bool { return !canonical(id) }) {
		return nil, errs.Invalid("invalid-id", "Give the ids of at most %d notes.", most)
	}
	if itself := req.Msg.GetItself(); itself != "" && !slices.Contains(notes, itself) {
		return nil, errs.Invalid("invalid-id", "The note itself must be one of the notes.")
	}
	links, err := s.links.Below(ctx, in, notes, req.Msg.GetItself())
	answer := &userv1.Publishers{Itself: req.Msg.GetItself()}
	for _, l := range links {
		answer.Publishers = append(answer.Publishers, &userv1.Publishers_Publisher{
			NoteId: string(l.Note), UserId: string(l.By), WithComments: l.Role == link.Commenter,
		})
	}
	return connect.NewResponse(answer), err
}

// MountLinks adds the previews of public links to s.
func MountLinks(s *rpc.Server, links link.Links) {
	s.Mount(userv1connect.NewLinkServiceHandler(&linkService{links}, s.Options()...))
	s.AllowAnyone(userv1connect.LinkServiceGetLinkPreviewProcedure)
}

type linkService struct{ links link.Links }

func (s *linkService) GetLinkPreview(ctx context.Context, req *connect.Request[userv1.GetLinkPreviewRequest]) (*connect.Response[userv1.LinkPreview], error) {
	if req.Msg.GetSecret() == "" {
		return nil, errs.Unauthenticated("link-missing", "The call has no link.")
	}
	in, err := tenantID(req.Msg.GetWorkspaceId())
	if err != nil {
		return nil, err
	}
	title, excerpt, err := s.links.Preview(ctx, in, link.Key{Secret: req.Msg.GetSecret(), Note: req.Msg.GetPage()})
	if err != nil {
		return nil, err
	}
	return connect.NewResponse(&userv1.LinkPreview{Title: title, Excerpt: excerpt}), nil
}
