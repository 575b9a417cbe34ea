package server

import (
	"net/http"
	"time"

	"noteworks.dev/services/user/internal/apitoken"
	"noteworks.dev/services/user/internal/oauth"
)

// oauth returns the authorization server.
func (s *Server) oauth() oauth.Server {
	const timeout = 5 * time.Second
	made := oauth.Server{Apps: apitoken.Apps{DB: s.db}}
	if s.cfg.ClientDocuments {
		made.Documents = s.cfg.Outbound.Client(timeout)
		if t, is := made.Documents.Transport.(*http.Transport); is {
			t.TLSClientConfig, t.DisableKeepAlives = s.cfg.documentsTLS, true // they are rare, and nothing is left to close
		}
	}
	return made
}
