package sites

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/api/site"
	"noteworks.dev/services/gateway/internal/proxy"
	"noteworks.dev/services/gateway/internal/visitor"
	"noteworks.dev/services/internal/fairqueue"
)

// Only maxLarge responses of more than largeBytes are decoded and rendered at a time.
const maxLarge, largeBytes = 4, 256 << 10

// client calls the user service's API for public links on behalf of one request. That API opens a site by a secret
// that anybody can know, and a file by a cookie. Both are released, and only this file uses them.
type client struct {
	api   *proxy.Proxy
	large *fairqueue.Queue
	r     *http.Request
	// name is that of the site.
	name string
}

func (c client) secret() string { return site.Secret(c.name) }

// page reads a note. Unless segment is its present address, the text is not rendered, and no visit is counted.
func (c client) page(id, segment string, format userrest.LinkFormat, use func(userrest.LinkedNote) error) error {
	key := userrest.LinkKey{Secret: c.secret(), NoteId: &id, Render: &format}
	return call(c, "open", http.Header{"Site-Page": {"/" + segment}}, key, use)
}

func (c client) pages(use func(userrest.LinkedPageList) error) error {
	return call(c, "pages", nil, userrest.LinkQuery{Secret: c.secret()}, use)
}

func (c client) sites(use func(userrest.SiteList) error) error {
	return call(c, "sites", nil, nil, use)
}

// serveFile streams a file that a note shows. The request's ranges and validators apply.
func (c client) serveFile(w http.ResponseWriter, note, file string) {
	inner := c.r.Clone(c.r.Context())
	inner.Method = http.MethodGet // for HEAD, the server drops the body
	inner.URL = &url.URL{Path: visitor.APIPrefix + "files/" + file}
	inner.Header.Set("Cookie", "nw_file="+c.secret()+"::"+note)
	c.api.ServeHTTP(w, inner)
}

// call passes the response of an operation to use, which must not wait for the visitor. Without a request, it is
// a GET.
func call[T any](c client, operation string, header http.Header, request any, use func(T) error) error {
	res, err := c.api.AskUser(c.r, visitor.APIPrefix+operation, header, request)
	if err != nil {
		return err
	}
	defer func() { _ = res.Body.Close() }() // it is only read
	start, err := io.ReadAll(io.LimitReader(res.Body, largeBytes))
	if err != nil {
		return err
	}
	if res.StatusCode != http.StatusOK {
		return errorOf(operation, res.Status, start)
	}
	if len(start) == largeBytes {
		release, err := c.large.Acquire(c.r.Context(), 1)
		if err != nil {
			return err
		}
		defer release()
	}
	var response T
	if err := json.NewDecoder(io.MultiReader(bytes.NewReader(start), res.Body)).Decode(&response); err != nil {
		return fmt.Errorf("%s: %w", operation, err)
	}
	return use(response)
}

// errorOf takes only the service's word that a page is gone.
func errorOf(operation, status string, body []byte) error {
	var problem struct{ Code string }
	if json.Unmarshal(body, &problem) == nil && problem.Code == "link-not-found" {
		return errNotFound()
	}
	return fmt.Errorf("%s: the user service answers %s %s", operation, status, problem.Code)
}
