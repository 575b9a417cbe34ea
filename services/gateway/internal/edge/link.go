package edge

import (
	"context"
	"net/http"
	"strings"
	"time"

	"connectrpc.com/connect"

	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/gateway/internal/sites"
	"noteworks.dev/services/gateway/internal/tenant"
	"noteworks.dev/services/gateway/internal/visitor"
	"noteworks.dev/services/gateway/internal/web"
	"noteworks.dev/services/internal/httpserver"
)

// previewTime is how long a page waits for its preview, unless PreviewTime is longer.
const previewTime = time.Second

// site keeps the path out of logs and traces, because it has a note's title.
func (d *Handler) site(w http.ResponseWriter, r *http.Request) {
	httpserver.SetSecretRoute(r, "/s/{name}/{page}")
	if err := d.admit(r); err != nil {
		sites.Refuse(w, r, err)
		return
	}
	in, err := d.find(r.Context(), r.Host)
	if err != nil {
		sites.Refuse(w, r, err)
		return
	}
	d.Sites.Serve(w, r, in)
}

// preview returns what a chat may show of r's link. It counts as one of the visitors' requests.
// After an error there is no preview, and the page itself says what is wrong.
func (d *Handler) preview(r *http.Request, in tenant.Workspace) web.Preview {
	if in.ID == "" || in.Suspended || d.count(r, in) != nil {
		return web.Preview{}
	}
	ctx, cancel := context.WithTimeout(r.Context(), max(previewTime, d.PreviewTime))
	defer cancel()
	found, err := d.Links.GetLinkPreview(ctx, connect.NewRequest(&userv1.GetLinkPreviewRequest{
		WorkspaceId: in.ID, Secret: strings.TrimPrefix(r.URL.Path, visitor.LinkPrefix),
		Page: r.URL.Query().Get("note"),
	}))
	if err != nil {
		return web.Preview{}
	}
	return web.Preview{Title: found.Msg.GetTitle(), Excerpt: found.Msg.GetExcerpt()}
}
