package rest

import (
	"context"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/commonrest"
	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/api/site"
	"noteworks.dev/services/user/internal/link"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/rest/call"
	"noteworks.dev/services/user/internal/tenant"
)

// ListSites returns the published sites to anybody.
func (a *API) ListSites(
	ctx context.Context, _ userrest.ListSitesRequestObject,
) (userrest.ListSitesResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	in, err := a.WorkspaceOf(ctx, c)
	if err != nil {
		return nil, err
	}
	names, err := a.Links.Sites(ctx, in)
	if err != nil {
		return nil, err
	}
	siteOf, err := a.siteAddresses(ctx, c, in)
	if err != nil {
		return nil, err
	}
	answer := userrest.ListSites200JSONResponse{Items: []userrest.Site{}}
	for _, name := range names {
		answer.Items = append(answer.Items, siteOf(name))
	}
	return answer, nil
}

// siteAddresses returns a function that gives each site of a workspace its one address.
func (a *API) siteAddresses(ctx context.Context, c *gin.Context, in tenant.ID) (func(string) userrest.Site, error) {
	w, err := a.Workspaces.Get(ctx, in)
	prefix := site.Origin(a.PublicURL, w.Host, a.Origin(c)) + a.PublicPath() + site.Prefix
	return func(name string) userrest.Site { return userrest.Site{Name: name, Url: prefix + name + "/"} }, err
}

// ListSitePages returns the addresses of a note in the sites above it.
func (a *API) ListSitePages(
	ctx context.Context, request userrest.ListSitePagesRequestObject,
) (userrest.ListSitePagesResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	if !call.IsID(request.Id) {
		return nil, link.ErrNoNote
	}
	me := call.Actor(ctx)
	names, title, err := a.Links.SitesAbove(ctx, me, link.NoteID(request.Id))
	if err != nil {
		return nil, err
	}
	siteOf, err := a.siteAddresses(ctx, c, me.Workspace)
	if err != nil {
		return nil, err
	}
	answer := userrest.ListSitePages200JSONResponse{Items: []userrest.Site{}}
	for _, name := range names {
		page := siteOf(name)
		page.Url += site.Page(title, request.Id)
		answer.Items = append(answer.Items, page)
	}
	return answer, nil
}

// ListAllSites returns all sites to an administrator.
func (a *API) ListAllSites(
	ctx context.Context, _ userrest.ListAllSitesRequestObject,
) (userrest.ListAllSitesResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	me := call.Actor(ctx)
	all, err := a.Links.AllSites(ctx, me)
	if err != nil {
		return nil, err
	}
	siteOf, err := a.siteAddresses(ctx, c, me.Workspace)
	if err != nil {
		return nil, err
	}
	answer := userrest.ListAllSites200JSONResponse{Items: []userrest.ManagedSite{}}
	for _, l := range all {
		one := userrest.ManagedSite{
			Name: l.Site, Url: siteOf(l.Site).Url, CreatedBy: commonrest.Who{Id: string(l.By), Name: string(l.ByName)},
			CreatedAt: l.CreatedAt.UTC(), Visits: l.Visits, Paused: l.Paused,
		}
		if l.MayTakeOver {
			one.NoteId = new(string(l.Note))
		}
		answer.Items = append(answer.Items, one)
	}
	return answer, nil
}

// GetUserLinks tells an administrator what deactivating a person would end or pause.
func (a *API) GetUserLinks(
	ctx context.Context, request userrest.GetUserLinksRequestObject,
) (userrest.GetUserLinksResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	if !call.IsID(request.UserId) {
		return nil, person.ErrNotFound
	}
	links, sites, err := a.Links.Issued(ctx, call.Actor(ctx), person.ID(request.UserId))
	if err != nil {
		return nil, err
	}
	return userrest.GetUserLinks200JSONResponse{Links: links, Sites: append([]string{}, sites...)}, nil
}

// EndSite lets an administrator end any site.
func (a *API) EndSite(
	ctx context.Context, request userrest.EndSiteRequestObject,
) (userrest.EndSiteResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	me := call.Actor(ctx)
	if err := a.Links.EndSite(ctx, me, request.Name); err != nil {
		return nil, err
	}
	a.Telemetry.Log.InfoContext(ctx, "site ended", call.About(me.Person)...)
	return userrest.EndSite204Response{}, nil
}

// ListLinkedPages lists or searches the notes of a public link.
func (a *API) ListLinkedPages(
	ctx context.Context, request userrest.ListLinkedPagesRequestObject,
) (userrest.ListLinkedPagesResponseObject, error) {
	c, ctx := call.Incoming(ctx)
	c.Header("Cache-Control", "no-store")
	in, err := a.WorkspaceOf(ctx, c)
	if err != nil {
		return nil, err
	}
	key := link.Key{Secret: request.Body.Secret, Pass: call.OrEmpty(request.Body.Pass)}
	pages, err := a.Links.Pages(ctx, in, key, call.OrEmpty(request.Body.Q))
	return userrest.ListLinkedPages200JSONResponse{Items: pagesOf(pages.Items), Truncated: pages.Truncated}, err
}

func pagesOf(pages []link.Page) []userrest.LinkedPage {
	all := make([]userrest.LinkedPage, len(pages))
	for i, p := range pages {
		all[i] = userrest.LinkedPage{
			Id: p.ID, Title: p.Title, Depth: p.Depth, HasChildren: p.HasChildren, UpdatedAt: p.UpdatedAt.UTC(),
			Excerpt: call.UnlessZero(p.Excerpt),
		}
	}
	return all
}
