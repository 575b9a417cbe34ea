package systemtest

import (
	"net/http"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

// offeredCode begins to add an app, and returns its code.
func (w *world) offeredCode(c *client.Client) string {
	w.t.Helper()
	var offer struct{ Secret string }
	_, err := c.Do(w.ctx(), http.MethodPost, "/api/v1/me/factors/offer", nil, map[string]string{"currentPassword": password}, &offer)
	w.must(err)
	code, err := totp.GenerateCode(offer.Secret, time.Now())
	w.must(err)
	return code
}

func (w *world) addApp(c *client.Client) (id string, recoveryCodes []string) {
	w.t.Helper()
	var got struct {
		RecoveryCodes []string
		Items         []struct{ ID string }
	}
	_, err := c.Do(w.ctx(), http.MethodPost, "/api/v1/me/factors", nil, map[string]string{"factorCode": w.offeredCode(c)}, &got)
	w.must(err)
	_, err = c.Do(w.ctx(), http.MethodGet, "/api/v1/me/factors", nil, nil, &got)
	w.must(err)
	return got.Items[0].ID, got.RecoveryCodes
}

// factorTarget is target for the operations on second factors, which would lock ann's other ways.
func (a *attacked) factorTarget(x attempt, name string) (by *client.Client, ids map[string]string) {
	a.t.Helper()
	if by = a.signUp(name); x.how == byProvider {
		by = a.throughProvider(by, password)
	}
	id, _ := a.addApp(by)
	a.bodies["addFactor"] = a.bodies["addFactor"].set("factorCode", a.offeredCode(by))
	return by, map[string]string{"factorId": id}
}

func TestASecondFactorOutlivesAMoveAndTheCommandRemovesItOnRecord(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it copies whole workspaces several times")
	from, to := newWorkspace(t), startWorld(t, nil)
	_, recovery := from.addApp(from.signUp("bob"))
	path, _ := from.backup(from.slug)
	requireSaid(to, to.command("restore", path, "--workspace", "default"), "has everything of")
	bob, ann := client.New(to.stack.URL(), nil), client.New(to.stack.URL(), nil)
	stillAsked := func() {
		t.Helper()
		if err := bob.Login(to.ctx(), "bob@example.com", password); client.StatusOf(err) != http.StatusForbidden {
			t.Fatalf("his password alone: %v", err)
		}
	}
	stillAsked()
	to.tell(bob, http.MethodPost, "/api/v1/auth/login", map[string]string{"email": "bob@example.com", "password": password, "factorCode": recovery[0]})

	to.command("reset-password", "bob@example.com")
	stillAsked()
	requireSaid(to, to.command("reset-password", "bob@example.com", "--remove-second-factor"), "removed: 1")
	to.must(bob.Login(to.ctx(), "bob@example.com", password))

	email, secret := from.firstOwner()
	to.must(ann.Login(to.ctx(), email, secret))
	var log struct {
		Items []struct{ ActorID, ObjectName, Agent string }
	}
	_, err := ann.Do(to.ctx(), http.MethodGet, "/api/v1/audit?action=factor.removed", nil, nil, &log)
	if to.must(err); len(log.Items) != 1 || log.Items[0].ObjectName != "bob" || log.Items[0].ActorID != "" || log.Items[0].Agent == "" {
		t.Errorf("the audit log has %+v", log.Items)
	}
}
