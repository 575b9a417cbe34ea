package workspace

import (
	"net"
	"strings"

	"noteworks.dev/services/internal/errs"
)

const maxDomain = 253 // RFC 1035, as text without the final dot

// SlugOfHost returns the slug in a request's Host: "acme" for "acme.example.org:8080" with the base
// example.org. The base itself, localhost and loopback addresses lead to the default workspace. It
// returns false for other hosts.
func SlugOfHost(host, base string) (Slug, bool) {
	host = hostname(host)
	base = hostname(base)
	switch host {
	case "":
		return "", false
	case base, "localhost", "127.0.0.1", "::1":
		return DefaultSlug, true
	}
	s, ok := strings.CutSuffix(host, "."+base)
	if !ok || !label(s) {
		return "", false
	}
	return Slug(s), true
}

// hostname returns the host in lower case without port, brackets and final dot.
func hostname(host string) string {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	} else {
		host = strings.TrimSuffix(strings.TrimPrefix(host, "["), "]")
	}
	return strings.TrimSuffix(strings.ToLower(host), ".")
}

// parseHost checks a workspace's additional host name, which may be empty. Names below base are
// reserved for slugs.
func parseHost(s, base string) (string, error) {
	base = hostname(base)
	switch {
	case s == "":
	case !IsHostName(s):
		return "", errs.Invalid("invalid-host", "A host must be a complete domain name in lower case, such as notes.example.org.").WithField("host")
	case base != "" && (s == base || strings.HasSuffix(s, "."+base)):
		return "", errs.Invalid("host-reserved", "%s and its subdomains are reserved for the platform. Use a slug, or a host at another domain.", base).WithField("host")
	}
	return s, nil
}

// IsHostName reports whether s is a domain name with several labels, and not an IP address.
func IsHostName(s string) bool {
	return domain(s) && strings.Contains(s, ".") && strings.ContainsFunc(s[strings.LastIndexByte(s, '.'):], func(r rune) bool { return r >= 'a' && r <= 'z' })
}

// domain reports whether s is a domain name in lower case.
func domain(s string) bool {
	if len(s) > maxDomain {
		return false
	}
	for l := range strings.SplitSeq(s, ".") {
		if !label(l) {
			return false
		}
	}
	return true
}
