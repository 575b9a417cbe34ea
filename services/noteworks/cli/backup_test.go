package cli_test

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"noteworks.dev/services/noteworks/cli"
)

func TestABackupCanWaitUntilTheNetworkAdmitsIt(t *testing.T) {
	t.Parallel()
	for waitFor, says := range map[string]string{"0s": "does not respond", "1m": "no such workspace"} {
		var calls atomic.Int32
		service := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			if calls.Add(1) <= 2 {
				panic(http.ErrAbortHandler)
			}
			w.Header().Set("Content-Type", "application/json")
			w.WriteHeader(http.StatusNotFound)
			_, _ = w.Write([]byte(`{"code":"not_found","message":"no such workspace"}`))
		}))
		service.Config.Protocols = new(http.Protocols)
		service.Config.Protocols.SetUnencryptedHTTP2(true)
		service.Start()
		t.Cleanup(service.Close)
		file := filepath.Join(t.TempDir(), "token")
		if err := os.WriteFile(file, []byte(token), 0o600); err != nil {
			t.Fatal(err)
		}
		var said strings.Builder
		cli.Run(t.Context(), []string{"backup", file + ".zip", "--server", service.URL, "--token-file", file, "--wait-for", waitFor}, &said, &said)
		if !strings.Contains(said.String(), says) {
			t.Errorf("with --wait-for %s it says %q, want %q", waitFor, &said, says)
		}
	}
}
