package rest

import (
	"context"

	"noteworks.dev/services/api/gen/rest/commonrest"
	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/link"
	"noteworks.dev/services/user/internal/rest/call"
)

// linkPath is where the web app shows the note of a link; the secret follows.
const linkPath = "/p/"

// ReadingPosts returns the paths of the operations that are a POST only to keep a link's secret out of the address.
func ReadingPosts() []string {
	return []string{"/api/v1/links/open", "/api/v1/links/pages", "/api/v1/links/file", "/api/v1/auth/invitation"}
}

// ListLinks returns the public links of a note.
func (a *API) ListLinks(ctx context.Context, request userrest.ListLinksRequestObject) (userrest.ListLinksResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	if !call.IsID(request.Id) {
		return nil, link.ErrNoNote
	}
	all, err := a.Links.List(ctx, call.Actor(ctx), link.NoteID(request.Id))
	if err != nil {
		return nil, err
	}
	siteOf, err := a.siteAddresses(ctx, c, call.Actor(ctx).Workspace)
	if err != nil {
		return nil, err
	}
	answer := userrest.ListLinks200JSONResponse{Items: make([]userrest.Link, 0, len(all))}
	for _, one := range all {
		answer.Items = append(answer.Items, linkOf(one, siteOf))
	}
	return answer, nil
}

func linkOf(l link.Link, siteOf func(name string) userrest.Site) userrest.Link {
	answer := userrest.Link{
		Id: string(l.ID), Role: userrest.LinkRole(l.Role), CreatedBy: commonrest.Who{Id: string(l.By), Name: string(l.ByName)}, CreatedAt: l.CreatedAt.UTC(),
		HasPassword: l.Password != "", Preview: l.Preview, Below: l.Below, Visits: l.Visits, Paused: l.Paused,
	}
	if l.Site != "" {
		answer.Site = new(siteOf(l.Site))
	}
	if !l.ExpiresAt.IsZero() {
		answer.ExpiresAt = new(l.ExpiresAt.UTC())
	}
	if !l.VisitedAt.IsZero() {
		answer.VisitedAt = new(l.VisitedAt.UTC())
	}
	return answer
}

// CreateLink creates a public link. Only its answer contains the address.
func (a *API) CreateLink(ctx context.Context, request userrest.CreateLinkRequestObject) (userrest.CreateLinkResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	if !call.IsID(request.Id) {
		return nil, link.ErrNoNote
	}
	me, body := call.Actor(ctx), request.Body
	if body.Password != nil { // hashing it takes as much work as signing in
		if err := a.AdmitAccount(ctx, me.Workspace, string(me.ID)); err != nil {
			return nil, err
		}
	}
	siteOf, err := a.siteAddresses(ctx, c, me.Workspace)
	if err != nil {
		return nil, err
	}
	made, secret, err := a.create(ctx, link.NoteID(request.Id), body)
	if err != nil {
		return nil, err
	}
	a.Telemetry.Log.InfoContext(ctx, "public link created", append(call.About(me.Person), telemetry.NoteID(made.Note))...)
	c.Header("Cache-Control", "no-store")
	shown, address := linkOf(made, siteOf), a.Origin(c)+a.PublicPath()+linkPath+secret
	if shown.Site != nil {
		address = shown.Site.Url
	}
	return userrest.CreateLink201JSONResponse{
		Id: shown.Id, Role: shown.Role, CreatedBy: shown.CreatedBy, CreatedAt: shown.CreatedAt, ExpiresAt: shown.ExpiresAt,
		HasPassword: shown.HasPassword, Preview: shown.Preview, Below: shown.Below, Site: shown.Site, Url: address,
	}, nil
}

// create returns a new site, or a new link and its secret.
func (a *API) create(ctx context.Context, note link.NoteID, body *userrest.LinkDraft) (link.Link, string, error) {
	params := link.CreateParams{
		Role: link.Role(body.Role), Days: body.ExpiresInDays, Password: body.Password,
		Preview: body.Preview != nil && *body.Preview, Below: body.Site != nil,
	}
	if body.Below != nil {
		params.Below = *body.Below
	}
	if body.Site != nil {
		made, err := a.Links.CreateSite(ctx, call.Actor(ctx), note, *body.Site, params)
		return made, "", err
	}
	return a.Links.Create(ctx, call.Actor(ctx), note, params)
}

// EndLink ends a public link.
func (a *API) EndLink(ctx context.Context, request userrest.EndLinkRequestObject) (userrest.EndLinkResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	switch {
	case !call.IsID(request.Id):
		return nil, link.ErrNoNote
	case !call.IsID(request.LinkId):
		return nil, link.ErrNotFound
	}
	me, note := call.Actor(ctx), link.NoteID(request.Id)
	if err := a.Links.Revoke(ctx, me, note, link.ID(request.LinkId)); err != nil {
		return nil, err
	}
	a.Telemetry.Log.InfoContext(ctx, "public link revoked", append(call.About(me.Person), telemetry.NoteID(note))...)
	return userrest.EndLink204Response{}, nil
}

// OpenLink returns the note of a public link to anybody. Only passwords can be guessed, so only
// their tries are limited.
func (a *API) OpenLink(ctx context.Context, request userrest.OpenLinkRequestObject) (userrest.OpenLinkResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	c.Header("Cache-Control", "no-store")
	in, err := a.WorkspaceOf(ctx, c)
	if err != nil {
		return nil, err
	}
	key := link.Key{Secret: request.Body.Secret, Pass: call.OrEmpty(request.Body.Pass), Note: call.OrEmpty(request.Body.NoteId)}
	key.Format = call.OrEmpty((*string)(request.Body.Render))
	key.Segment = call.OrEmpty(request.Params.SitePage)
	if given := request.Body.Password; given != nil && *given != "" {
		key.Password = *given
		if err := call.Admit(ctx, a.ByAddress, a.Network(c)); err != nil {
			return nil, err
		}
		if err := a.AdmitAccount(ctx, in, linkPath+key.Secret); err != nil {
			return nil, err
		}
	}
	read, role, pass, err := a.Links.Open(ctx, in, key)
	if err != nil {
		return nil, err
	}
	answer := userrest.OpenLink200JSONResponse{Role: userrest.LinkRole(role), Title: read.Title, Body: read.Body, UpdatedAt: read.UpdatedAt.UTC()}
	answer.Id, answer.Rendered, answer.Language = &read.ID, read.Rendered, call.UnlessZero(read.Language)
	answer.Retired = call.UnlessZero(read.Retired)
	answer.Replacement = call.UnlessZero(commonrest.NoteRef{Id: read.Replacement.ID, Title: read.Replacement.Title})
	if pass != "" {
		answer.Pass = &pass
	}
	if w := read.Navigation; w != nil {
		answer.Navigation = &userrest.LinkNavigation{Above: titlesOf(w.Above), Children: titlesOf(w.Children), Linked: titlesOf(w.Linked)}
		answer.Navigation.Tree = new(pagesOf(w.Tree))
		answer.Navigation.Previous = call.UnlessZero(commonrest.NoteRef{Id: w.Previous.ID, Title: w.Previous.Title})
		answer.Navigation.Next = call.UnlessZero(commonrest.NoteRef{Id: w.Next.ID, Title: w.Next.Title})
	}
	if role == link.Commenter {
		threads := make([]userrest.LinkedThread, 0, len(read.Threads))
		for _, t := range read.Threads {
			threads = append(threads, threadOf(t))
		}
		answer.Threads = &threads
	}
	return answer, nil
}

// CommentByLink adds a comment of somebody without an account.
func (a *API) CommentByLink(ctx context.Context, request userrest.CommentByLinkRequestObject) (userrest.CommentByLinkResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	in, err := a.WorkspaceOf(ctx, c)
	if err != nil {
		return nil, err
	}
	if err := call.Admit(ctx, a.ByAddress, a.Network(c)); err != nil {
		return nil, err
	}
	body := request.Body
	t, err := a.Links.Comment(ctx, in, link.Key{Secret: body.Secret, Pass: call.OrEmpty(body.Pass), Note: call.OrEmpty(body.NoteId)}, link.Comment{
		ID: call.OrEmpty(body.Id), Thread: call.OrEmpty(body.ThreadId), Name: body.Name, Body: body.Body,
	})
	if err != nil {
		return nil, err
	}
	return userrest.CommentByLink201JSONResponse(threadOf(t)), nil
}

func titlesOf(titles []link.Title) []commonrest.NoteRef {
	all := make([]commonrest.NoteRef, len(titles))
	for i, t := range titles {
		all[i] = commonrest.NoteRef{Id: t.ID, Title: t.Title}
	}
	return all
}

func threadOf(t link.Thread) userrest.LinkedThread {
	thread := userrest.LinkedThread{Id: t.ID, Quote: t.Quote, Comments: make([]userrest.LinkedComment, 0, len(t.Comments))}
	for _, c := range t.Comments {
		thread.Comments = append(thread.Comments, userrest.LinkedComment{Id: c.ID, Author: c.Author, Guest: c.Guest, Body: c.Body, CreatedAt: c.CreatedAt.UTC()})
	}
	return thread
}
