// Package sites serves the public links that have a name: their pages, their files, and the lists for crawlers.
//
// It has no rights of its own, and keeps nothing. Each response is made from what the API for public links gives to
// any visitor at that moment. What is not published answers 404, and any failure 503.
//
// A slow visitor holds only the bytes of their response, and nobody waits for those.
package sites

import (
	"net/http"
	"net/netip"
	"strings"
	"time"

	"github.com/google/uuid"

	"noteworks.dev/services/api/site"
	"noteworks.dev/services/gateway/internal/proxy"
	"noteworks.dev/services/gateway/internal/tenant"
	"noteworks.dev/services/gateway/internal/visitor"
	"noteworks.dev/services/gateway/internal/web"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/fairqueue"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/problem"
)

// maxMade is the number of responses that are made for one workspace at a time, and maxWaiting of those that wait.
const maxMade, maxWaiting = 4, 512

// Handler answers the requests for which visitor.IsOfSite is true.
type Handler struct {
	api          *proxy.Proxy
	app          *web.App
	trusted      []netip.Prefix
	turns, large *fairqueue.Queue
	transfers    *transfers
}

// New returns a handler that fills the pages of app.
func New(api *proxy.Proxy, app *web.App, trusted []netip.Prefix) *Handler {
	return &Handler{
		api: api, app: app, trusted: trusted,
		turns:     fairqueue.New(fairqueue.Config{Name: "other visitors", PerFlow: maxMade, MaxWaiting: maxWaiting}),
		large:     fairqueue.New(fairqueue.Config{Name: "other large pages", Capacity: maxLarge}),
		transfers: newTransfers(maxInTransfer),
	}
}

// IsFile reports whether a path is that of a file, which can take long.
func IsFile(path string) bool {
	return visitor.IsOfSite(path) && strings.HasPrefix(parse(path).rest, site.Files)
}

// address is a path below site.Prefix.
type address struct{ name, rest string }

func parse(path string) (a address) {
	a.name, a.rest, _ = strings.Cut(strings.TrimPrefix(path, site.Prefix), "/")
	return a
}

// visit is one request.
type visit struct {
	address
	app  *web.App
	user client
	// origin is that of the workspace's sites, which may not be the request's.
	origin string
	w      *response
	r      *http.Request
}

// path returns that of the site, with a slash at its end.
func (v visit) path() string { return v.app.Path + site.Prefix + v.name + "/" }

func (v visit) url() string { return v.origin + v.path() }

func errNotFound() error { return errs.NotFound("not-found", "There is nothing at this address.") }

// Serve answers a request that its workspace has admitted.
func (h *Handler) Serve(w http.ResponseWriter, r *http.Request, in tenant.Workspace) {
	if !web.Reads(w, r) {
		return
	}
	r = r.WithContext(fairqueue.WithFlow(r.Context(), fairqueue.Flow{Workspace: in.ID}))
	at := parse(r.URL.Path)
	v := visit{
		address: at, app: h.app, user: client{api: h.api, large: h.large, r: r, name: at.name},
		origin: site.Origin(in.PublicURL, in.Host, httpserver.Scheme(r, h.trusted)+"://"+r.Host),
		w:      &response{header: http.Header{}}, r: r,
	}
	if note, file, isFile := v.file(); isFile {
		v.user.serveFile(w, note, file)
		return
	}
	if err := h.prepare(v); err != nil {
		Refuse(w, r, err)
		return
	}
	abort := func() { _ = http.NewResponseController(w).SetWriteDeadline(time.Now()) } // it ends with a timeout anyway
	end := h.transfers.begin(&transfer{workspace: in.ID, bytes: v.w.body.Cap(), abort: abort})
	defer end()
	v.w.writeTo(w)
}

// prepare completes the response in memory.
func (h *Handler) prepare(v visit) error {
	release, err := h.turns.Acquire(v.r.Context(), 1)
	if err != nil {
		return err
	}
	defer release()
	switch {
	case v.r.URL.Path == visitor.RobotsPath:
		err = v.robots()
	case !site.IsName(v.name):
		err = errNotFound()
	case v.rest == "sitemap.xml":
		err = v.sitemap()
	case v.rest == "llms.txt":
		err = v.contents()
	default:
		err = v.page()
	}
	if err != nil {
		return err
	}
	return v.w.compress(v.r)
}

// file returns the ids in the address of a file.
func (v visit) file() (note, file string, is bool) {
	ids, is := strings.CutPrefix(v.rest, site.Files)
	note, file, _ = strings.Cut(ids, "/")
	noteID, noteErr := uuid.Parse(note)
	fileID, fileErr := uuid.Parse(file)
	return noteID.String(), fileID.String(), is && site.IsName(v.name) && noteErr == nil && fileErr == nil
}

func (v visit) send(contentType, text string) {
	v.w.header.Set("Content-Type", contentType+"; charset=utf-8")
	v.w.header.Set("Cache-Control", "no-cache")
	v.w.body.WriteString(text)
}

// Refuse answers with err. Crawlers come back after a 503, so no failure has another status.
func Refuse(w http.ResponseWriter, r *http.Request, err error) {
	if kind := errs.KindOf(err); kind == errs.KindInternal || kind == errs.KindTimeout {
		err = errs.Unavailable("upstream-unavailable", "Part of the service is unavailable. Please try again.").
			WithCause(err).WithRetryAfter(10 * time.Second)
	}
	if !web.IsNavigation(r) {
		problem.Write(w, r, err)
		return
	}
	_, isPage := site.NoteOf(parse(r.URL.Path).rest)
	web.NoPage(w, r, problem.Public(w, r, err).Kind.Status(), isPage)
}
