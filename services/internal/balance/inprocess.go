package balance

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"net/http"
)

// InProcess names the upstream's handler, for an upstream that runs in this process. Writes with a
// short body are then passed to it directly, which costs less than a connection. Their responses are
// held in memory, so all other requests, which may be downloads, still use the address. h may be nil.
func InProcess(h http.Handler) Option { return func(o *options) { o.handler = h } }

// shortWrite excludes a download that was asked for with a body.
func shortWrite(r *http.Request, body *heldBody) bool {
	return r.Method != http.MethodGet && r.Method != http.MethodHead && body != nil && body.kept != nil
}

// serve lets h answer r, as if r had arrived over the loopback interface.
func serve(h http.Handler, r *http.Request, body *heldBody) (*http.Response, error) {
	ctx, cancel := context.WithCancel(context.Background()) // the upstream must not see the caller's values
	defer cancel()
	defer context.AfterFunc(r.Context(), cancel)()
	in := r.WithContext(ctx)
	in.RemoteAddr, in.TLS = "127.0.0.1:0", nil
	body.put(in)
	w := &response{header: http.Header{}}
	h.ServeHTTP(w, in)
	if err := r.Context().Err(); err != nil {
		return nil, err
	}
	return &http.Response{
		StatusCode: cmp.Or(w.status, http.StatusOK), Header: w.header, Body: io.NopCloser(&w.body), ContentLength: int64(w.body.Len()), Request: r,
	}, nil
}

// response is an http.ResponseWriter in memory.
type response struct {
	status int
	header http.Header
	body   bytes.Buffer
}

func (w *response) Header() http.Header { return w.header }

func (w *response) WriteHeader(status int) { w.status = cmp.Or(w.status, status) }

func (w *response) Write(p []byte) (int, error) {
	w.WriteHeader(http.StatusOK)
	return w.body.Write(p)
}
