package server

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"noteworks.dev/services/internal/config"
)

func TestTheManualSaysWhichSettingsTheSingleProgramTakes(t *testing.T) {
	t.Parallel()
	manual, err := os.ReadFile("../../../docs/reference/settings.md")
	if err != nil {
		t.Fatal(err)
	}
	const given = "from the process"
	process := func(string) (string, bool) { return given, true }
	services := environments(addresses{}, "", func(_, _, _ string) string { return "" }, &secrets{}, "", door{}, nil)
	// GOGC and GOMEMLIMIT do not match: Go's runtime reads them.
	setting := regexp.MustCompile("`([A-Z]+_[A-Z_*]+)`")
	heading, checked := "", 0
	for line := range strings.Lines(string(manual)) {
		if title, is := strings.CutPrefix(line, "## "); is {
			heading = strings.TrimSpace(title)
		}
		cells := strings.Split(line, " | ")
		if len(cells) != 4 {
			continue
		}
		for _, name := range setting.FindAllStringSubmatch(cells[0], -1) {
			for _, of := range services {
				if heading != "All services" && !strings.Contains(heading, of.service) {
					continue
				}
				checked++
				value, _ := environment(of.settings, process)(name[1])
				if takes := value == given; takes != (cells[2] == "yes") {
					t.Errorf("%s of %s: the manual says %q, but taken from the environment is %t", name[1], of.service, cells[2], takes)
				}
			}
		}
	}
	if checked < 100 {
		t.Errorf("only %d settings were checked: has the form of the tables changed?", checked)
	}
}

func TestSettingsFromFilesReplaceTheProgramsDefaults(t *testing.T) {
	t.Parallel()
	type settings struct {
		Level   string `env:"LOG_LEVEL"`
		Burst   string `env:"RATE_LIMIT_ACCOUNT_BURST"`
		Proxies string `env:"TRUSTED_PROXIES"`
		Origins string `env:"ALLOWED_ORIGINS"`
		Stream  string `env:"NATS_STREAM_MAX_BYTES"`
	}
	file := filepath.Join(t.TempDir(), "setting")
	if err := os.WriteFile(file, []byte("given\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	process, err := resolved(config.Map(map[string]string{
		"LOG_LEVEL_FILE": file, "RATE_LIMIT_ACCOUNT_BURST_FILE": file, "TRUSTED_PROXIES_FILE": file, "ALLOWED_ORIGINS_FILE": file,
		"NATS_STREAM_MAX_BYTES_FILE": file,
	}))
	if err != nil {
		t.Fatal(err)
	}
	private, public := New(Options{}, process, nil, nil), New(Options{URL: "https://notes.example.org"}, process, nil, nil)
	database := func(_, _, _ string) string { return "" }
	for _, of := range environments(addresses{}, "", database, &secrets{}, "", public.door(), private.localSettings()) {
		want := settings{"given", "given", "127.0.0.0/8", "", "given"}
		if of.service == "gateway" {
			want.Proxies, want.Origins = "given", "https://notes.example.org,given"
		}
		if got, err := config.Load[settings](environment(of.settings, process)); err != nil || got != want {
			t.Errorf("%s has %+v: %v", of.service, got, err)
		}
	}
}

func TestTheKeyOfAnotherInstallationIsAddedAfterTheFoldersOwn(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "signing-keys")
	if err := os.WriteFile(file, []byte("other\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct{ value, want string }{
		"LOG_LEVEL":                {"warn", "own"},
		"SIGNING_KEYS_SECRET":      {"other", "own,other"},
		"SIGNING_KEYS_SECRET_FILE": {file, "own,other"},
	} {
		process, err := resolved(config.Map(map[string]string{name: c.value}))
		if err != nil {
			t.Fatal(err)
		}
		got, err := config.Load[struct {
			Keys string `env:"SIGNING_KEYS_SECRET"`
		}](environment(map[string]string{"SIGNING_KEYS_SECRET": "own"}, process))
		if err != nil || got.Keys != c.want {
			t.Errorf("with %s, the keys are %q, want %q: %v", name, got.Keys, c.want, err)
		}
	}
}
