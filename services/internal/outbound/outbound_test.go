package outbound_test

import (
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"noteworks.dev/services/internal/outbound"
)

// Nothing connects here.
func TestOnlyPublicAndAllowedAddressesCount(t *testing.T) {
	t.Parallel()
	cfg := outbound.Config{Private: []netip.Prefix{netip.MustParsePrefix("10.1.0.0/16")}}
	for want, addresses := range map[bool]string{
		true: "93.184.215.14 2606:2800::1 64:ff9b::5db8:d70e 10.1.2.3 ::ffff:10.1.2.3",
		false: `127.0.0.1 0.0.0.0 0.1.2.3 10.2.0.1 172.16.0.1 192.168.1.1 169.254.1.1 100.64.0.1 198.18.0.1 224.0.0.1 255.255.255.255
			:: ::1 ::7f00:1 ::ffff:127.0.0.1 64:ff9b::7f00:1 64:ff9b:1::1 2002:7f00:1:: 2001::1 fd00::1 fe80::1%eth0 ff02::1`,
	} {
		for address := range strings.FieldsSeq(addresses) {
			if got := cfg.Allows(netip.MustParseAddr(address)); got != want {
				t.Errorf("%s is allowed: %v", address, got)
			}
		}
	}
}

func TestAPrivateServerGetsNoConnectionUnlessAllowedAndIsNotFollowed(t *testing.T) {
	t.Parallel()
	var connections, requests atomic.Int32
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		http.Redirect(w, r, "/elsewhere", http.StatusTemporaryRedirect)
	}))
	server.Config.ConnState = func(_ net.Conn, state http.ConnState) {
		if state == http.StateNew {
			connections.Add(1)
		}
	}
	server.Start()
	defer server.Close()

	for _, url := range []string{server.URL, strings.Replace(server.URL, "127.0.0.1", "localhost", 1)} {
		if _, err := (outbound.Config{}).Client(time.Minute).Get(url); !errors.Is(err, outbound.ErrPrivate) {
			t.Errorf("%s: %v", url, err)
		}
	}
	res, err := outbound.Config{Private: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}}.Client(time.Minute).Get(server.URL)
	if err != nil {
		t.Fatal(err)
	}
	res.Body.Close()
	if res.StatusCode != http.StatusTemporaryRedirect || connections.Load() != 1 || requests.Load() != 1 {
		t.Errorf("%s after %d connections and %d requests", res.Status, connections.Load(), requests.Load())
	}
}
