package server_test

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/go-webauthn/webauthn/protocol/webauthncbor"
)

// passkey answers for any origin that a test names.
type passkey struct {
	key     *ecdsa.PrivateKey
	id      []byte
	counter uint32
	backup  byte // flags
}

func newPasskey() *passkey {
	key, _ := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	return &passkey{key: key, id: []byte(rand.Text())}
}

// answer creates the passkey or signs with it, as the options say.
func (d *passkey) answer(options, origin string) string {
	var asked struct {
		Challenge, RPID string
		RP              *struct{ ID string }
	}
	json.Unmarshal([]byte(options), &asked)
	text := base64.RawURLEncoding.EncodeToString
	kind, party, flags := "webauthn.get", asked.RPID, byte(0x05) // present and verified
	if asked.RP != nil {
		kind, party, flags = "webauthn.create", asked.RP.ID, 0x45 // with a key
	}
	client, _ := json.Marshal(map[string]string{"type": kind, "challenge": asked.Challenge, "origin": origin})
	d.counter++
	partyHash, clientHash := sha256.Sum256([]byte(party)), sha256.Sum256(client)
	data := binary.BigEndian.AppendUint32(append(partyHash[:], flags|d.backup), d.counter)
	response := map[string]string{"clientDataJSON": text(client)}
	if asked.RP != nil {
		point, _ := d.key.PublicKey.Bytes()
		key, _ := webauthncbor.Marshal(map[int]any{1: 2, 3: -7, -1: 1, -2: point[1:33], -3: point[33:]})
		data = slices.Concat(data, make([]byte, 16), []byte{0, byte(len(d.id))}, d.id, key)
		attested, _ := webauthncbor.Marshal(map[string]any{"fmt": "none", "attStmt": map[string]any{}, "authData": data})
		response["attestationObject"] = text(attested)
	} else {
		signed := sha256.Sum256(slices.Concat(data, clientHash[:]))
		signature, _ := ecdsa.SignASN1(rand.Reader, d.key, signed[:])
		response["authenticatorData"], response["signature"] = text(data), text(signature)
	}
	answer, _ := json.Marshal(map[string]any{"id": text(d.id), "rawId": text(d.id), "type": "public-key", "response": response})
	return string(answer)
}

func (b *browser) addsPasskey() *passkey {
	b.w.t.Helper()
	d := newPasskey()
	b.post(factorsAt, map[string]string{"name": "Laptop", "passkey": d.answer(b.offered().Passkey, "http://"+b.host)}).Want(http.StatusCreated)
	return d
}

func TestAPasskeyAnswersEachChallengeOnceAndOnlyAtItsOrigin(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.apply("acme")
	ann, here := w.signUp("Ann"), "http://localhost:8080"
	laptop, stranger := ann.addsPasskey(), w.signUp("Bob").addsPasskey()
	refused := func(answer string) {
		t.Helper()
		ann.proves("passkey", answer).Problem(http.StatusForbidden, "wrong-second-factor")
	}
	earlier := ann.asked().Passkey
	asked := ann.asked()
	if asked.App {
		t.Error("she is asked for an app that she does not have")
	}
	refused(laptop.answer(earlier, here))
	refused(laptop.answer(asked.Passkey, "http://acme.localhost:8080"))
	refused(stranger.answer(asked.Passkey, here))
	refused("{")

	copied := *laptop
	right := laptop.answer(asked.Passkey, here)
	ann.proves("passkey", right).Want(http.StatusOK)
	ann.proves("passkey", right).Problem(http.StatusForbidden, "second-factor-needed")
	refused(right)
	refused(copied.answer(ann.asked().Passkey, here))

	late := ann.asked().Passkey
	w.clock.Move(15 * time.Minute)
	ann.proves("passkey", laptop.answer(late, here)).Problem(http.StatusForbidden, "second-factor-needed")
	w.logs.RequireNoErrors(t)
}

func TestAPasskeyOfAnotherHostIsNotOfferedAndStillProtects(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	ann := w.signUp("Ann")
	ann.addsPasskey()
	moved := w.cfg
	moved.PublicURL = "http://192.0.2.1:8080"
	ann.addr = w.start(moved).HTTPAddr()
	if asked := ann.asked(); asked.Passkey != "" {
		t.Errorf("she is asked for %s", asked.Passkey)
	}
	if offer := ann.offered(); offer.Passkey != "" || offer.Secret == "" {
		t.Errorf("at an IP address she is offered %+v", offer)
	}
}

func TestAPasskeyWorksAfterItWasSyncedToAnotherProgram(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).signUp("Ann")
	laptop := ann.addsPasskey()
	const eligible, backedUp = 0x08, 0x10
	for _, laptop.backup = range []byte{eligible | backedUp, 0, eligible} {
		ann.proves("passkey", laptop.answer(ann.asked().Passkey, ann.origin())).Want(http.StatusOK)
	}
}
