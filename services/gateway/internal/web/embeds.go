package web

import (
	"net/http"
	"regexp"
	"slices"
	"strings"
)

// embedHostsPlaceholder in a page is replaced by the hosts that it may show in frames.
const embedHostsPlaceholder = "__EMBED_HOSTS__"

// providers returns the hosts of the frames that the app's lib/markdown/providers.ts makes of addresses.
func providers() []string {
	return []string{
		"www.youtube-nocookie.com", "player.vimeo.com", "www.loom.com", "embed.figma.com", "www.figma.com", "miro.com",
		"docs.google.com", "drive.google.com",
	}
}

var embedHost = regexp.MustCompile(`^[a-z0-9-]+(\.[a-z0-9-]+)*(:[0-9]{1,5})?$`)

// IsEmbedHost reports whether a text is a host in lower case, with or without a port.
func IsEmbedHost(text string) bool { return embedHost.MatchString(text) }

// embedHosts returns the hosts that a page may show in frames. Its own is never among them: with the page's origin,
// a frame could leave its sandbox.
func (s *App) embedHosts(r *http.Request) []string {
	isOwn := func(host string) bool { return strings.EqualFold(host, r.Host) }
	return slices.DeleteFunc(slices.Concat(providers(), s.EmbedHosts), isOwn)
}

// frameSources returns the CSP sources for frames of these hosts.
func frameSources(hosts []string) string {
	if len(hosts) == 0 {
		return "'none'"
	}
	return "https://" + strings.Join(hosts, " https://")
}
