package server

import (
	"fmt"
	"maps"
	"strings"

	"noteworks.dev/services/internal/config"
)

// environmentOf holds the settings of one service, as in the environment of its own program.
type environmentOf struct {
	service  string
	settings map[string]string
}

// environments returns the services' environments in the order of their start.
func environments(
	a addresses, nats string, database func(name, role, password string) string, s *secrets, web string, d door,
	local map[string]string,
) []environmentOf {
	common := func(service string) map[string]string {
		return map[string]string{
			"OPS_ADDR":        "127.0.0.1:0",
			"NATS_URL":        nats,
			"NATS_USER":       service,
			"NATS_PASSWORD":   s.NATS[service],
			"TRUSTED_PROXIES": "127.0.0.0/8",
			// There is no other replica for clients to connect to.
			"SHUTDOWN_LINGER": "0s",
			// A busy laptop must not count as an outage.
			"DATABASE_ACQUIRE_TIMEOUT": "3s",
			"DATABASE_LOCK_TIMEOUT":    "3s",
		}
	}
	of := func(service string, settings map[string]string) environmentOf {
		all := common(service)
		maps.Copy(all, settings)
		return environmentOf{service, all}
	}
	origin, path := d.split()
	all := []environmentOf{
		of("user", map[string]string{
			"HTTP_ADDR":            a.userHTTP,
			"RPC_ADDR":             a.userRPC,
			"DATABASE_URL":         database("users", "user_app", s.Database["user_app"]),
			"MIGRATE_DATABASE_URL": database("users", "user_owner", s.Database["user_owner"]),
			"RPC_CALLERS":          fmt.Sprintf("note=%s,operator=%s,admin=%s", s.Callers["note"], s.Callers["operator"], s.Callers["admin"]),
			"NOTE_RPC_URL":         "http://" + a.noteRPC,
			"NOTE_RPC_TOKEN":       s.Callers["user"],
			"SIGNING_KEYS_SECRET":  s.SigningKeys,
			"PUBLIC_URL":           d.url(),
		}),
		of("note", map[string]string{
			"HTTP_ADDR":            a.noteHTTP,
			"RPC_ADDR":             a.noteRPC,
			"DATABASE_URL":         database("notes", "note_app", s.Database["note_app"]),
			"MIGRATE_DATABASE_URL": database("notes", "note_owner", s.Database["note_owner"]),
			"RPC_CALLERS":          fmt.Sprintf("user=%s,admin=%s", s.Callers["user"], s.Callers["admin"]),
			"USER_RPC_URL":         "http://" + a.userRPC,
			"USER_RPC_TOKEN":       s.Callers["note"],
			"WEBHOOKS_SECRET":      s.SigningKeys,
			"PUBLIC_URL":           d.url(),
		}),
		of("gateway", map[string]string{
			"HTTP_ADDR":       a.gateway,
			"USER_HTTP_URL":   "http://" + a.userHTTP,
			"NOTE_HTTP_URL":   "http://" + a.noteHTTP,
			"USER_RPC_URL":    "http://" + a.userRPC,
			"TLS_CERTIFICATE": d.certificate,
			"TLS_KEY":         d.key,
			"WEB_DIR":         web,
			"ALLOWED_ORIGINS": origin,
			"PUBLIC_PATH":     path,
			"TRUSTED_PROXIES": d.proxies,
		}),
	}
	maps.Copy(all[0].settings, local)
	return all
}

// localSettings returns those of the user service if only this machine reaches the program, and no setting
// speaks of a proxy: open sign-up, and higher limits for guessing, because everybody has one address. Limits
// in the environment come first.
func (s *Server) localSettings() map[string]string {
	if s.options.public() || isSet(s.lookup, "TRUSTED_PROXIES") || isSet(s.lookup, "ALLOWED_ORIGINS") {
		return nil
	}
	high := map[string]string{
		"RATE_LIMIT_ADDRESS_PER_MINUTE": "6000",
		"RATE_LIMIT_ADDRESS_BURST":      "1000",
		"RATE_LIMIT_RENEWAL_PER_MINUTE": "6000",
		"RATE_LIMIT_RENEWAL_BURST":      "1000",
		"RATE_LIMIT_ACCOUNT_PER_MINUTE": "120",
		"RATE_LIMIT_ACCOUNT_BURST":      "60",
	}
	maps.DeleteFunc(high, func(name, _ string) bool { return isSet(s.lookup, name) })
	high["LOCAL_ONLY"] = "true"
	return high
}

// isSet reports whether a setting is given, directly or by a file.
func isSet(lookup config.LookupFunc, name string) bool {
	value, _ := lookup(name)
	file, _ := lookup(name + "_FILE")
	return value != "" || file != ""
}

// resolved returns the process's environment with the settings that the program reads itself, also if
// they come from files. By default it logs only warnings and errors, so that the printed URL stays visible.
func resolved(process config.LookupFunc) (config.LookupFunc, error) {
	read, err := config.Load[struct {
		Proxies string `env:"TRUSTED_PROXIES"`
		Origins string `env:"ALLOWED_ORIGINS"`
		Keys    string `env:"SIGNING_KEYS_SECRET"`
	}](process)
	if err != nil {
		return nil, err
	}
	values := map[string]string{
		"TRUSTED_PROXIES": read.Proxies, "ALLOWED_ORIGINS": read.Origins, "SIGNING_KEYS_SECRET": read.Keys,
	}
	if !isSet(process, "LOG_LEVEL") {
		values["LOG_LEVEL"] = "warn"
	}
	return func(key string) (string, bool) {
		if v, ok := values[key]; ok {
			return v, true
		}
		return process(key)
	}, nil
}

// environment looks up a setting first in the service's own ones. Those that passesThrough names can
// also come from the process's environment, which also adds to ALLOWED_ORIGINS and
// SIGNING_KEYS_SECRET. The data folder's key stays the first, so the data never depends on an added
// one for long. The service's name always comes from its own settings: a shared name would merge the
// services in traces.
func environment(own map[string]string, process config.LookupFunc) config.LookupFunc {
	return func(key string) (string, bool) {
		if v, ok := own[key]; ok {
			if key == "ALLOWED_ORIGINS" || key == "SIGNING_KEYS_SECRET" {
				more, _ := process(key)
				v = strings.Trim(v+","+more, ",")
			}
			return v, true
		}
		if key == "OTEL_SERVICE_NAME" || !passesThrough(key) {
			return "", false
		}
		v, ok := process(key)
		if ok && key == "OTEL_RESOURCE_ATTRIBUTES" {
			v += ",service.name=" // the last one wins
		}
		return v, ok
	}
}

func passesThrough(key string) bool {
	if strings.TrimSuffix(key, "_FILE") == "NATS_STREAM_MAX_BYTES" {
		return true
	}
	isOf := func(prefix string) bool { return strings.HasPrefix(key, prefix) }
	if isOf("TRACES_") || isOf("PAGE_") || isOf("EMBED_") || isOf("CACHE_") {
		return true
	}
	for _, prefix := range []string{"OTEL_", "LOG_", "SMTP_", "PUSH_", "OIDC_", "PASSWORD_", "RATE_LIMIT_", "AUDIT_", "FILES_", "UPLOAD_", "BACKUP_", "JAEGER_", "OPS_", "OUTBOUND_", "OAUTH_", "WEBHOOKS_"} {
		if len(key) > len(prefix) && key[:len(prefix)] == prefix {
			return true
		}
	}
	return false
}
