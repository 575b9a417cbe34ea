package markdown

import (
	"regexp"
	"strings"
)

// Kind is what an address names. It is the first part of its path.
type Kind string

// The kinds.
const (
	Note   Kind = "n"
	File   Kind = "files"
	Person Kind = "people"
	Group  Kind = "groups"
)

// Everybody is the id of a Group.
const Everybody = "everybody"

// Target is what a link leads to in a workspace.
type Target struct {
	Kind Kind
	ID   string
	// Fragment is empty, or begins with "#".
	Fragment string
}

const (
	uuid     = `[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}`
	idLength = 36
)

var ownAddress = regexp.MustCompile(`^((?i:https?)://[^?#]+)?/(n|files|people|groups)/(` + uuid + `|` + Everybody + `)(?:\?[^#]*)?(#.*)?$`)

// TargetOf returns what an address names; the zero Target if it is nothing in a workspace. A note may have its
// whole address, at any host: ids are unique everywhere, and a workspace can have several hosts, or move. So
// callers have to check that they know the id.
func TargetOf(address string) Target {
	found := ownAddress.FindStringSubmatch(address)
	if found == nil {
		return Target{}
	}
	t := Target{Kind: Kind(found[2]), ID: found[3], Fragment: found[4]}
	if found[1] != "" && t.Kind != Note || t.ID == Everybody && t.Kind != Group {
		return Target{}
	}
	return t
}

// IDs returns the ids of one kind to which a text links, each once, in their order.
func IDs(text string, kind Kind) (ids []string) {
	if !strings.Contains(text, kind.path()) {
		return nil
	}
	seen := map[string]bool{}
	for _, l := range Links(text) {
		if t := TargetOf(l.Address); t.Kind == kind && !seen[t.ID] {
			ids, seen[t.ID] = append(ids, t.ID), true
		}
	}
	return ids
}

// Candidates returns the ids of one kind whose addresses are anywhere in a text, also in code or in a link that
// is half typed. It does not parse, so it suits a piece of a text, and is fast enough for each keystroke.
func Candidates(text string, kind Kind) map[string]bool {
	var ids map[string]bool
	for path := kind.path(); ; {
		var found bool
		if _, text, found = strings.Cut(text, path); !found {
			return ids
		}
		id := text[:min(len(text), idLength)]
		if kind == Group && strings.HasPrefix(id, Everybody) {
			id = Everybody
		} else if !isUUID(id) {
			continue
		}
		if ids == nil {
			ids = map[string]bool{}
		}
		ids[id] = true
	}
}

func (k Kind) path() string { return "/" + string(k) + "/" }

func isUUID(id string) bool {
	for i, c := range []byte(id) {
		if dash := i == 8 || i == 13 || i == 18 || i == 23; dash != (c == '-') || !dash && (c < '0' || c > '9') && (c < 'a' || c > 'f') {
			return false
		}
	}
	return len(id) == idLength
}
