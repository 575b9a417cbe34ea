package server_test

import (
	"net/http"
	"testing"

	notev1 "noteworks.dev/services/api/gen/note/v1"
)

func TestMailAndPushFollowTheLanguageThatTheirRecipientChose(t *testing.T) {
	t.Parallel()
	office := startPostOffice(t, "127.0.0.1:0")
	w := startWithNotifications(t, office.settings)
	ann := w.signUp("Ann")
	phone := startDevice(t)
	ann.do(http.MethodPut, pushPath, phone.subscription()).Want(http.StatusNoContent)
	ann.do(http.MethodPatch, "/api/v1/me", map[string]string{"language": "de-AT"}).Want(http.StatusOK)

	w.tell("mention", ann)
	if got := phone.next(); got.Text != "Bob hat dich erwähnt" {
		t.Errorf("push: %+v", got)
	}
	w.say(&notev1.NotificationsMissed{PersonId: ann.user.ID, Count: 2})
	if got := office.next(); got.subject != "2 ungelesene Benachrichtigungen in The default" {
		t.Errorf("reminder: %+v", got)
	}
	inSpanish := func(r *http.Request) { r.Header.Set("Accept-Language", "es") }
	address := map[string]string{"email": "ann@example.org"}
	stranger := w.browser("default")
	stranger.do(http.MethodPost, "/api/v1/auth/send-password-reset", address, inSpanish).Want(http.StatusAccepted)
	if got := office.next(); got.subject != "Neues Passwort für The default" {
		t.Errorf("reset: %+v", got)
	}
}

func TestAChosenLanguageIsATagOrEmpty(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).signUp("Ann")
	for _, c := range [][2]string{{"PT_br", "pt-BR"}, {"", ""}} {
		ann.do(http.MethodPatch, "/api/v1/me", map[string]string{"language": c[0]}).Want(http.StatusOK)
		var me struct{ Language string }
		ann.get("/api/v1/me").Want(http.StatusOK).Decode(&me)
		if me.Language != c[1] {
			t.Errorf("%q became %q", c[0], me.Language)
		}
	}
	for _, bad := range []string{"Deutsch", "de,en", "../de", "de-x-12345678-12345678-12345678-12345678"} {
		ann.do(http.MethodPatch, "/api/v1/me", map[string]string{"language": bad}).
			Problem(http.StatusBadRequest, "invalid-language")
	}
}
