package server_test

import (
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/user/server"
)

const factorsAt = "/api/v1/me/factors"

func confirmed() map[string]string { return map[string]string{"currentPassword": password} }

type factorOffer struct{ Secret, Passkey string }

type factorQuestion struct {
	App     bool
	Passkey string
	Offer   factorOffer
}

func questionIn(a answer, code string) factorQuestion {
	var problem struct{ SecondFactor factorQuestion }
	a.Problem(http.StatusForbidden, code).Decode(&problem)
	return problem.SecondFactor
}

func recoveryCodesIn(a answer) []string {
	var made struct{ RecoveryCodes []string }
	a.Decode(&made)
	return made.RecoveryCodes
}

func (b *browser) offered() (offer factorOffer) {
	b.w.t.Helper()
	b.post(factorsAt+"/offer", confirmed()).Want(http.StatusOK).Decode(&offer)
	return offer
}

// addsApp uses up the app's present code.
func (b *browser) addsApp() (secret string, recoveryCodes []string) {
	b.w.t.Helper()
	secret = b.offered().Secret
	return secret, recoveryCodesIn(b.post(factorsAt, map[string]string{"factorCode": b.w.code(secret, 0)}).Want(http.StatusCreated))
}

// code returns what an app shows whose clock is ahead.
func (w *world) code(secret string, ahead time.Duration) string {
	code, _ := totp.GenerateCode(secret, w.clock.Now().Add(ahead))
	return code
}

func (b *browser) asked() factorQuestion {
	b.w.t.Helper()
	return questionIn(b.login(b.user.Email, password), "second-factor-needed")
}

func (b *browser) proves(field, proof string) answer {
	b.w.t.Helper()
	return b.signedIn(b.post("/api/v1/auth/login", map[string]string{"email": b.user.Email, "password": password, field: proof}))
}

func (b *browser) firstFactor() string {
	b.w.t.Helper()
	var list struct{ Items []struct{ ID string } }
	b.get(factorsAt).Want(http.StatusOK).Decode(&list)
	return factorsAt + "/" + list.Items[0].ID
}

func TestACodeFromAnAppWorksOnce(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.signUp("Ann")
	secret, _ := ann.addsApp()
	if a := ann.login(ann.user.Email, password); !questionIn(a, "second-factor-needed").App || len(a.Cookies()) > 0 {
		t.Errorf("a password alone gets %s and %v", a.Body, a.Cookies())
	}
	w.clock.Move(5 * time.Minute)
	ann.proves("factorCode", w.code(secret, -90*time.Second)).Problem(http.StatusForbidden, "wrong-second-factor")
	code := w.code(secret, 0)
	ann.post("/api/v1/auth/login", map[string]string{"email": ann.user.Email, "password": "a wrong one", "factorCode": code}).Problem(http.StatusUnauthorized, "wrong-credentials")

	var in atomic.Int32
	var all sync.WaitGroup
	for range 4 {
		all.Go(func() {
			if own := *ann; own.proves("factorCode", code[:3]+" "+code[3:]).Status == http.StatusOK {
				in.Add(1)
			}
		})
	}
	if all.Wait(); in.Load() != 1 {
		t.Errorf("one code let %d in", in.Load())
	}
	ann.proves("factorCode", w.code(secret, 30*time.Second)).Want(http.StatusOK)
	w.logs.RequireNoErrors(t)
}

func TestWrongCodesWaitLongerAndLongerButARecoveryCodeDoesNot(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	owner, ann := w.owner("default"), w.signUp("Ann")
	secret, recovery := ann.addsApp()
	guess := func() {
		ann.proves("factorCode", w.code(secret, -time.Hour)).Problem(http.StatusForbidden, "wrong-second-factor")
	}
	waits := func() {
		ann.proves("factorCode", w.code(secret, 30*time.Second)).Problem(http.StatusTooManyRequests, "too-many-codes")
	}
	for range 5 {
		guess()
	}
	waits()
	w.clock.Move(time.Minute)
	guess()
	w.clock.Move(time.Minute)
	waits()
	ann.proves("factorCode", strings.ToUpper(recovery[0])).Want(http.StatusOK)
	ann.proves("factorCode", recovery[0]).Problem(http.StatusForbidden, "wrong-second-factor")
	w.clock.Move(time.Minute)
	ann.proves("factorCode", w.code(secret, 0)).Want(http.StatusOK)

	if refusals := story(owner.audited("action=session.refused")); strings.Count(refusals, "Ann: session.refused wrong-second-factor") != 7 {
		t.Errorf("the audit log says:\n%s", refusals)
	}
	requireStory(t, owner.audited("action=recovery.used"), "Ann: recovery.used Ann")
}

func TestALinkForANewPasswordDoesNotSkipTheSecondFactor(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, other := w.signUp("Ann"), w.browser(w.slug)
	secret, _ := ann.addsApp()
	link := w.owner(w.slug).allowed(ann)
	with := func(code string) answer {
		return other.post("/api/v1/auth/reset-password", map[string]string{"code": link, "password": newPassword, "factorCode": code})
	}
	other.resets(link, newPassword).Problem(http.StatusForbidden, "second-factor-needed")
	with(w.code(secret, time.Hour)).Problem(http.StatusForbidden, "wrong-second-factor")
	ann.get("/api/v1/me").Want(http.StatusOK)
	ann.asked() // her password is still the old one

	with(w.code(secret, 30*time.Second)).Want(http.StatusOK)
	other.login(ann.user.Email, newPassword).Problem(http.StatusForbidden, "second-factor-needed")
}

func TestChangingFactorsNeedsThePassword(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	owner, ann := w.owner(w.slug), w.signUp("Ann")
	ann.post("/api/v1/me/recovery-codes", confirmed()).Problem(http.StatusConflict, "no-second-factor")
	ann.post(factorsAt, map[string]string{"factorCode": "123456"}).Problem(http.StatusConflict, "offer-expired")
	ann.post(factorsAt, map[string]string{"factorCode": w.code(ann.offered().Secret, time.Hour)}).Problem(http.StatusForbidden, "wrong-second-factor")
	_, old := ann.addsApp()
	if _, more := ann.addsApp(); len(old) != 10 || len(more) > 0 {
		t.Errorf("%d recovery codes came with the first app, and %d with the second", len(old), len(more))
	}
	for _, path := range []string{factorsAt + "/offer", ann.firstFactor() + "/remove", "/api/v1/me/recovery-codes"} {
		ann.post(path, map[string]string{"currentPassword": "a wrong one"}).Problem(http.StatusForbidden, "wrong-password")
	}
	owner.post(ann.firstFactor()+"/remove", confirmed()).Problem(http.StatusNotFound, "not-found")

	fresh := recoveryCodesIn(ann.post("/api/v1/me/recovery-codes", confirmed()).Want(http.StatusOK))
	ann.proves("factorCode", old[0]).Problem(http.StatusForbidden, "wrong-second-factor")
	ann.proves("factorCode", fresh[0]).Want(http.StatusOK)
	for range 2 {
		ann.asked()
		ann.post(ann.firstFactor()+"/remove", confirmed()).Want(http.StatusNoContent)
	}
	ann.login(ann.user.Email, password).Want(http.StatusOK)
	requireStory(t, owner.audited("action=factor.removed"), "Ann: factor.removed Ann", "Ann: factor.removed Ann")
}

func TestWhereASecondFactorIsRequiredNoPasswordAloneOpensASession(t *testing.T) {
	t.Parallel()
	w, slug := newWorkspace(t), newSlug()
	owner, ann, bob := w.owner(w.slug), w.signUp("Ann"), w.signUp("Bob")
	rule := func(b *browser, rule string) answer {
		return b.do(http.MethodPut, "/api/v1/second-factor", map[string]string{"rule": rule})
	}
	rule(ann, "required").Want(http.StatusForbidden)
	rule(owner, "required").Want(http.StatusNoContent)
	requireStory(t, owner.audited("action=workspace.changed"), "Olga "+w.slug+": workspace.changed secondFactor")

	offer := questionIn(ann.login(ann.user.Email, password), "second-factor-setup-needed").Offer
	if codes := recoveryCodesIn(ann.proves("factorCode", w.code(offer.Secret, 0)).Want(http.StatusOK)); len(codes) != 10 {
		t.Errorf("she gets %d recovery codes", len(codes))
	}
	ann.asked()
	ann.post(ann.firstFactor()+"/remove", confirmed()).Problem(http.StatusConflict, "second-factor-required")
	bob.resets(owner.allowed(bob), newPassword).Problem(http.StatusForbidden, "second-factor-setup-needed")

	cem := w.browser(w.slug)
	offer = questionIn(cem.register("Cem"), "second-factor-setup-needed").Offer
	cem.refresh().Problem(http.StatusUnauthorized, "session-ended")
	cem.user.Email = "cem@example.org"
	cem.proves("passkey", newPasskey().answer(offer.Passkey, "http://"+cem.host)).Want(http.StatusOK)

	rule(owner, "optional").Want(http.StatusNoContent)
	bob.login(bob.user.Email, password).Want(http.StatusOK)

	m := wanted(newID(t), slug)
	w.mustApply(m)
	acme := w.owner(slug)
	m.SignIn = &workspacev1.SignIn{SecondFactorRequired: true}
	w.mustApply(m)
	rule(acme, "optional").Problem(http.StatusConflict, "second-factor-fixed")
	acme.login(ownerEmail(slug), password).Problem(http.StatusForbidden, "second-factor-setup-needed")
	w.logs.RequireNoErrors(t)
}

func TestTheSecretsOfAppsAreEncryptedAndFollowANewSecret(t *testing.T) {
	t.Parallel()
	const before, after = "an old secret of thirty-two letters", "a new secret of thirty-two characters"
	w := startWorld(t, func(c *server.Config) { c.SigningKeysSecret = before })
	ann := w.signUp("Ann")
	secret, recovery := ann.addsApp()
	offered := ann.offered().Secret
	stored := func() (all string) {
		const query = "select concat((select string_agg(concat(encode(secret, 'escape'), encode(verifier, 'escape')), '' order by id) from factors), (select encode(pending, 'escape') from factor_attempts))"
		if err := w.db.Superuser.QueryRow(t.Context(), query).Scan(&all); err != nil {
			t.Fatal(err)
		}
		return all
	}
	was := stored()
	for _, text := range []string{secret, offered, strings.ReplaceAll(recovery[0], "-", "")} {
		if strings.Contains(was, text) {
			t.Errorf("the database has %s", text)
		}
	}
	restart := func(change change) {
		if err := w.server.Stop(t.Context()); err != nil {
			t.Fatal(err)
		}
		change(&w.cfg)
		w.server = w.start(w.cfg)
		ann.addr = w.server.HTTPAddr()
	}
	restart(func(c *server.Config) { c.SigningKeysSecret = after + "," + before })
	servicetest.Eventually(t, "the secret is encrypted again", func() bool { return stored() != was })
	restart(func(c *server.Config) { c.SigningKeysSecret = after })
	ann.proves("factorCode", w.code(secret, 30*time.Second)).Want(http.StatusOK)

	restart(func(c *server.Config) { c.SigningKeysSecret = "the secret of another installation" })
	if ann.asked().App {
		t.Error("she is asked for a code that cannot work")
	}
	ann.proves("factorCode", w.code("", 0)).Problem(http.StatusForbidden, "wrong-second-factor")
	ann.proves("factorCode", recovery[0]).Want(http.StatusOK)
}
