package event_test

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net"
	"testing"
	"time"

	"github.com/nats-io/jwt/v2"
	"github.com/nats-io/nkeys"

	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/preflight"
)

func TestACredsFileSignsInToAServerInOperatorMode(t *testing.T) {
	t.Parallel()
	operatorKey, accountKey := must(nkeys.CreateOperator()), must(nkeys.CreateAccount())
	operator := jwt.NewOperatorClaims(must(operatorKey.PublicKey()))
	system := jwt.NewAccountClaims(must(must(nkeys.CreateAccount()).PublicKey()))
	team := jwt.NewAccountClaims(must(accountKey.PublicKey()))
	team.Limits.JetStreamTieredLimits["R1"] = jwt.JetStreamLimits{DiskStorage: 4 << 20, Streams: 3, Consumer: 20}
	cfg := startConfigured(t, fmt.Sprintf(`
		jetstream {}
		operator: %q
		system_account: %[2]s
		resolver: MEMORY
		resolver_preload {%[2]s: %q, %s: %q}
	`, must(operator.Encode(operatorKey)), system.Subject, must(system.Encode(operatorKey)),
		team.Subject, must(team.Encode(operatorKey))))
	requireCheck(t, cfg, preflight.Failed, "NATS_CREDS_FILE")

	userKey, rights := must(nkeys.CreateUser()), must(event.RightsOf("note"))
	user := jwt.NewUserClaims(must(userKey.PublicKey()))
	user.Pub.Allow, user.Sub.Allow = rights.Publish, rights.Subscribe
	cfg.User = ""
	cfg.CredsFile = tempFile(t, must(jwt.FormatUserConfig(must(user.Encode(accountKey)), must(userKey.Seed()))))
	requireCheck(t, cfg, preflight.Passed, "NATS limits")
	requireDelivery(t, cfg)

	cfg.StreamBytes = 2 << 20
	requireCheck(t, cfg, preflight.Failed, "NATS_STREAM_MAX_BYTES")
}

func TestAClientCertificateSignsIn(t *testing.T) {
	t.Parallel()
	serverCert, serverKey := selfSigned(t)
	clientCert, clientKey := selfSigned(t)
	cfg := startConfigured(t, fmt.Sprintf(`
		jetstream {}
		tls {cert_file: %q, key_file: %q, ca_file: %q, verify_and_map: true}
		authorization {users: [{user: "note@example.org"}]}
	`, serverCert, serverKey, clientCert))
	cfg.User = ""
	requireCheck(t, cfg, preflight.Failed, "NATS_TLS_CA_FILE")
	cfg.CAFile = serverCert
	requireCheck(t, cfg, preflight.Failed, "NATS connection")
	cfg.CertFile = clientCert
	requireCheck(t, cfg, preflight.Failed, "NATS_TLS_KEY_FILE")
	cfg.KeyFile = clientKey
	requireCheck(t, cfg, preflight.Passed, "NATS limits")
	requireDelivery(t, cfg)
}

func selfSigned(t *testing.T) (certFile, keyFile string) {
	t.Helper()
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		NotAfter:       time.Now().Add(time.Hour),
		IPAddresses:    []net.IP{net.IPv4(127, 0, 0, 1)},
		EmailAddresses: []string{"note@example.org"},
	}
	cert := must(x509.CreateCertificate(rand.Reader, template, template, public, private))
	key := must(x509.MarshalPKCS8PrivateKey(private))
	return tempFile(t, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert})),
		tempFile(t, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}))
}
