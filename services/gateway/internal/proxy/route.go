package proxy

import (
	"cmp"
	"regexp"
	"strings"
	"sync"

	"noteworks.dev/services/api/openapi"
)

// Upstream is a service behind the gateway.
type Upstream uint8

// The upstreams. None means that no service has the path.
const (
	None Upstream = iota
	User
	Note

	upstreams
)

// String returns the service's name.
func (u Upstream) String() string {
	switch u {
	case User:
		return "user"
	case Note:
		return "note"
	case None:
	}
	return "none"
}

const (
	apiBase = "/api/v1"
	// LivePath is the WebSocket's path. The gateway handles it itself.
	LivePath = apiBase + "/live"
	// PollPath takes its place where no WebSocket passes.
	PollPath = LivePath + "/poll"
	// MCPPath is where assistants speak the Model Context Protocol.
	MCPPath = "/mcp"
	// AuditDownloadPath answers with a file of any size.
	AuditDownloadPath = apiBase + "/audit/download"
	// ArchivePath answers with a whole workspace.
	ArchivePath = apiBase + "/archive"
	// ExportPath answers with all notes of a person.
	ExportPath = apiBase + "/export"
	// LinkFilePath begins the paths that answer with a file of a public link.
	LinkFilePath = apiBase + "/links/file"
	// FilesPath begins the paths of files in notes.
	FilesPath = apiBase + "/files/"
	// SCIMPath begins the paths at which an identity provider manages people, with a token of its own.
	SCIMPath = "/scim/v2/"
)

// place is part of the tree of the contracts' paths, which has one segment a level.
type place struct {
	name      string   // "/api/v1/notes/{id}"
	upstream  Upstream // the service of this path and those below
	below     map[string]*place
	parameter *place // a variable segment that may follow
}

// contracts reads the paths in services/api/openapi. Each is a second-level key there.
var contracts = sync.OnceValue(func() *place { //nolint:gochecknoglobals // contracts do not change while a program runs
	all, key := &place{below: map[string]*place{}}, regexp.MustCompile(`(?m)^  (/\S+):$`)
	all.add(PollPath, None)
	all.below[MCPPath[1:]] = &place{name: MCPPath, upstream: Note}
	for _, path := range []string{"/oauth/token", "/oauth/register", "/oauth/keys", "/.well-known/oauth-protected-resource", "/.well-known/oauth-authorization-server", "/.well-known/openid-configuration"} {
		all.add(path, User).upstream = User
	}
	for upstream, contract := range [...]string{User: openapi.User, Note: openapi.Note} {
		for _, path := range key.FindAllStringSubmatch(contract, -1) {
			all.add(path[1], Upstream(upstream)) //nolint:gosec // one of the indexes above
		}
	}
	for _, path := range []string{"Users/{id}", "Groups/{id}", "Schemas/{id}", "ResourceTypes/{id}", "ServiceProviderConfig"} {
		all.add(SCIMPath+path, User)
	}
	return all
})

// add returns the path's place.
func (p *place) add(path string, upstream Upstream) *place {
	at := p
	for segment := range strings.SplitSeq(path[1:], "/") {
		if at.below[segment] == nil {
			at.below[segment] = &place{name: at.name + "/" + segment, below: map[string]*place{}}
		}
		if segment[0] == '{' {
			at.parameter = at.below[segment]
		}
		at = at.below[segment]
		if strings.HasPrefix(at.name, apiBase+"/") || strings.HasPrefix(at.name+"/", SCIMPath) {
			at.upstream = upstream
		}
	}
	return at
}

// find follows path as far as the contracts contain it. The name of an unknown rest is "{}".
func (p *place) find(path string) (name string, upstream Upstream) {
	at := p
	for segment := range strings.SplitSeq(strings.TrimPrefix(path, "/"), "/") {
		next := cmp.Or(at.below[segment], at.parameter)
		if next == nil {
			return at.name + "/{}", at.upstream
		}
		at = next
	}
	return at.name, at.upstream
}

// UpstreamOf returns the service for path, which PlainPath must accept.
func UpstreamOf(path string) Upstream {
	_, upstream := contracts().find(path)
	return upstream
}

// Template returns the route of path in OpenAPI's form, for span names and metric labels. It
// contains only segments from the contracts, so callers cannot invent names.
func Template(path string) string {
	name, _ := contracts().find(path)
	return name
}

// PlainPath reports whether every reader interprets path, as it appears in the request line, in the
// same way: it has no escapes, no empty or dotted segments, and only characters that appear in our
// API paths. No other path exists.
func PlainPath(path string) bool {
	if !strings.HasPrefix(path, "/") {
		return false
	}
	for segment := range strings.SplitSeq(path[1:], "/") {
		if segment == "" || segment == "." || segment == ".." || !plain(segment) {
			return false
		}
	}
	return true
}

func plain(segment string) bool {
	for _, c := range []byte(segment) {
		letter := c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9'
		if !letter && c != '-' && c != '_' && c != '.' && c != '~' && c != ':' {
			return false
		}
	}
	return true
}
