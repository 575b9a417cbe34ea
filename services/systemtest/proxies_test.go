//go:build proxies

package systemtest

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"noteworks.dev/services/internal/testing/servicetest"
)

// proxy is how a test starts a proxy with the manual's configuration.
type proxy struct {
	language string
	// serve returns the proxy's arguments, after it has written its files into dir.
	serve func(t *testing.T, dir string, port int, settings []string) []string
}

func proxies() map[string]proxy {
	return map[string]proxy{
		"caddy": {"caddy", func(t *testing.T, dir string, port int, settings []string) []string {
			own := fmt.Sprintf("{\n admin off\n persist_config off\n auto_https off\n storage file_system %s\n}\n%s", dir, settings[0])
			own = strings.Replace(own, "notes.example.com {", fmt.Sprintf("https://notes.example.com:%d {\n bind 127.0.0.1\n tls %s/notes.pem %[2]s/notes.key", port, dir), 1)
			return []string{"run", "--adapter", "caddyfile", "--config", write(t, dir, "Caddyfile", own)}
		}},
		"traefik": {"yaml", func(t *testing.T, dir string, _ int, settings []string) []string {
			write(t, dir, "notes.yml", settings[1])
			return []string{"--configfile=" + write(t, dir, "traefik.yml", settings[0]+"global: {checkNewVersion: false, sendAnonymousUsage: false}\n")}
		}},
		"apache2": {"apache", func(t *testing.T, dir string, port int, settings []string) []string {
			own := fmt.Sprintf("ServerRoot %s\nDefaultRuntimeDir %[1]s\nPidFile %[1]s/pid\nErrorLog %[1]s/log\nServerName localhost\nUser nobody\nGroup nogroup\nListen 127.0.0.1:%d\n", dir, port)
			for _, module := range []string{"mpm_event", "authz_core", "socache_shmcb", "ssl", "proxy", "proxy_http", "headers"} {
				own += fmt.Sprintf("LoadModule %s_module %s/mod_%[1]s.so\n", module, apacheModules(t))
			}
			return []string{"-D", "FOREGROUND", "-f", write(t, dir, "apache2.conf", own+settings[0])}
		}},
	}
}

// apacheModules returns the folder of the modules of the Apache that the test starts.
func apacheModules(t *testing.T) string {
	t.Helper()
	fetched, err := filepath.Abs("../../.tools/apache2")
	if err != nil {
		t.Fatal(err)
	}
	for _, folder := range []string{fetched + "/usr/lib/apache2/modules", "/usr/lib/apache2/modules"} {
		if _, err := os.Stat(folder); err == nil {
			return folder
		}
	}
	t.Fatal("Apache has no modules")
	return ""
}

func write(t *testing.T, dir, name, text string) string {
	t.Helper()
	path := filepath.Join(dir, name)
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestATeamWorksBehindTheOtherProxiesOfTheManual(t *testing.T) {
	t.Parallel()
	for name, p := range proxies() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			port, dir := servicetest.ReservePort(t), dataDir(t)
			public := fmt.Sprintf("https://notes.example.com:%d", port)
			w, target := startServing(t, public)
			transport := certificate(t, dir)
			settings := documented(t, p.language, port, target)
			for i := range settings {
				settings[i] = strings.NewReplacer("/etc/ssl", dir, "/etc/traefik", dir).Replace(settings[i])
			}
			servicetest.StartTool(t, name, port, p.serve(t, dir, port, settings)...)
			servicetest.Eventually(t, name+" to read its configuration", func() bool {
				res, err := (&http.Client{Transport: transport}).Get(public)
				return err == nil && res.Body.Close() == nil && res.StatusCode == http.StatusOK
			})
			w.teamWorks(public, public, transport)
		})
	}
}
