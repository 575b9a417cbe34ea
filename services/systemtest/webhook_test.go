package systemtest

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
)

// nowhere returns the address of a server that must get no request: it is private, and nothing allows it.
func nowhere(t testing.TB) string {
	t.Helper()
	s := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("a private address got a request") }))
	t.Cleanup(s.Close)
	return strings.Replace(s.URL, "127.0.0.1", "localhost", 1)
}

// webhook creates one for a new note, with a delivery.
func (w *world) webhook(c *client.Client) (id, deliveryID string) {
	w.t.Helper()
	n, err := c.Create(w.ctx(), "Watched", "")
	w.must(err)
	id = w.do(c, http.MethodPost, "/api/v1/webhooks", map[string]any{"url": nowhere(w.t), "format": "json", "events": []string{"note.commented"}, "noteId": n.ID})
	w.do(c, http.MethodPost, noteAt(n.ID, "/threads"), map[string]string{"body": "Hm"})
	var log struct{ Items []struct{ ID string } }
	servicetest.Eventually(w.t, "a delivery", func() bool {
		_, err := c.Do(w.ctx(), http.MethodGet, "/api/v1/webhooks/"+id+"/deliveries", nil, nil, &log)
		return err == nil && len(log.Items) > 0
	})
	return id, log.Items[0].ID
}

func TestTakingAnAccountBackEndsItsWebhooksOnRecord(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob := w.owner(), w.signUp("bob")
	w.webhook(bob)
	var link struct{ Code string }
	_, err := ann.Do(w.ctx(), http.MethodPost, "/api/v1/users/"+bob.User().ID+"/password-reset", nil, nil, &link)
	w.must(err)
	w.tell(bob, http.MethodPost, "/api/v1/auth/reset-password", map[string]any{"code": link.Code, "password": password, "endTokensAndLinks": true})
	w.must(bob.Login(w.ctx(), "bob@example.com", password))
	var list struct {
		Items []struct {
			ActorName string
			Details   struct{ Host string }
		}
	}
	for _, action := range []string{"webhook.created", "webhook.deleted"} {
		servicetest.Eventually(t, action, func() bool {
			_, err := ann.Do(w.ctx(), http.MethodGet, "/api/v1/audit?action="+action, nil, nil, &list)
			return err == nil && len(list.Items) == 1 && list.Items[0].ActorName == "bob" && strings.HasPrefix(list.Items[0].Details.Host, "localhost:")
		})
	}
	_, err = bob.Do(w.ctx(), http.MethodGet, "/api/v1/webhooks", nil, nil, &list)
	if w.must(err); len(list.Items) > 0 {
		t.Error("he still has a webhook")
	}
}
