package proxy

import (
	"bytes"
	"encoding/json"
	"maps"
	"net/http"

	"go.opentelemetry.io/otel/propagation"

	"noteworks.dev/services/internal/httpserver"
)

// AskUser sends an anonymous request to the user service, in r's workspace. With a body, which becomes JSON, it is
// a POST. The caller closes the response's body.
func (p *Proxy) AskUser(r *http.Request, path string, header http.Header, body any) (*http.Response, error) {
	method := http.MethodGet
	var content bytes.Buffer
	if body != nil {
		method = http.MethodPost
		if err := json.NewEncoder(&content).Encode(body); err != nil {
			return nil, err
		}
	}
	req, err := http.NewRequestWithContext(r.Context(), method, "http://"+User.String()+path, &content)
	if err != nil {
		return nil, err
	}
	req.Host = r.Host
	maps.Copy(req.Header, header)
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("X-Forwarded-Proto", httpserver.Scheme(r, p.trusted))
	req.Header.Set(httpserver.DataIDHeader, r.Header.Get(httpserver.DataIDHeader))
	p.propagator.Inject(r.Context(), propagation.HeaderCarrier(req.Header))
	return p.to[User].Transport.RoundTrip(req)
}
