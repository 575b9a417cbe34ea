package sites

import (
	"bytes"
	"cmp"
	"maps"
	"net/http"
	"strconv"
	"sync"

	"github.com/klauspost/compress/gzip"

	"noteworks.dev/services/gateway/internal/web"
)

// minCompressed is the size in bytes from which compression saves a packet.
const minCompressed = 1_400

var compressors = sync.Pool{New: func() any { //nolint:gochecknoglobals // a pool
	w, _ := gzip.NewWriterLevel(nil, gzip.BestSpeed) // the level is valid
	return w
}}

// response is an http.ResponseWriter in memory. It is complete before the visitor gets any of it, so that making
// it never waits for them.
type response struct {
	header http.Header
	status int
	body   bytes.Buffer
}

func (p *response) Header() http.Header            { return p.header }
func (p *response) WriteHeader(status int)         { p.status = status }
func (p *response) Write(data []byte) (int, error) { return p.body.Write(data) }

// compress encodes the body if the client of r accepts that.
func (p *response) compress(r *http.Request) error {
	p.header.Set("Vary", "Accept-Encoding")
	if p.body.Len() < minCompressed || !web.Accepts(r, "gzip") {
		return nil
	}
	var compressed bytes.Buffer
	w, _ := compressors.Get().(*gzip.Writer)
	defer compressors.Put(w)
	defer w.Reset(nil) // so that the pool does not keep the result
	w.Reset(&compressed)
	if _, err := p.body.WriteTo(w); err != nil {
		return err
	}
	if err := w.Close(); err != nil {
		return err
	}
	p.body = compressed
	p.header.Set("Content-Encoding", "gzip")
	return nil
}

func (p *response) writeTo(w http.ResponseWriter) {
	maps.Copy(w.Header(), p.header)
	if p.body.Len() > 0 {
		w.Header().Set("Content-Length", strconv.Itoa(p.body.Len()))
	}
	w.WriteHeader(cmp.Or(p.status, http.StatusOK))
	_, _ = p.body.WriteTo(w) // a visitor who has left is not our failure
}
