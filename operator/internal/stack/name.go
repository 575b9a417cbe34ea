package stack

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"

	"github.com/google/uuid"

	"noteworks.dev/operator/api/v1alpha1"
)

const (
	// The ending of each release's name. Without it, the user service of the slug "a" and the stack
	// of the slug "a-user" would have the same name.
	ending = "-nw"
	// CloudNativePG allows 50 characters for <release>-postgres.
	longest = 41
	// Long enough to distinguish the long slugs of one namespace.
	digestLength = 8
)

// Name returns the name of the stack's Helm release, the prefix of all its objects' names. It
// depends only on the slug, so a NoteWorkspace with another name finds the data of an earlier one
// with the same slug.
func Name(ws *v1alpha1.NoteWorkspace) string {
	slug := ws.SlugOrName()
	begin := ""
	if slug[0] <= '9' {
		begin = "w" // a Service's name must begin with a letter
	}
	if begin == "" && len(slug)+len(ending) <= longest {
		return slug + ending
	}
	sum := sha256.Sum256([]byte(slug))
	room := longest - len(begin) - len(ending) - digestLength - 1
	short := strings.TrimRight(slug[:min(len(slug), room)], "-")
	return begin + short + "-" + hex.EncodeToString(sum[:])[:digestLength] + ending
}

// UserRPC returns the URL of the stack's user service for the operator's calls, without encryption.
func UserRPC(ws *v1alpha1.NoteWorkspace) string {
	return fmt.Sprintf("http://%s-user.%s.svc:8082", Name(ws), ws.Namespace)
}

// Audience returns the audience of tokens for the stack's user service. A token for one stack is
// not valid for another.
func Audience(ws *v1alpha1.NoteWorkspace) string {
	return fmt.Sprintf("noteworks-user.%s.%s", ws.Namespace, Name(ws))
}

// NoteRPC returns the URL of the stack's note service for backups.
func NoteRPC(ws *v1alpha1.NoteWorkspace) string {
	return fmt.Sprintf("http://%s-note.%s.svc:8082", Name(ws), ws.Namespace)
}

// NoteAudience returns the audience of tokens for the stack's note service.
func NoteAudience(ws *v1alpha1.NoteWorkspace) string { return "note." + Audience(ws) }

// GatewayService returns the Service, in the namespace of ws, that receives people's requests.
func GatewayService(ws *v1alpha1.NoteWorkspace) (name string, port int32) {
	return Name(ws) + "-gateway", 8080
}

// ForwardTarget returns the URL to which the platform's gateway forwards the requests of ws.
func ForwardTarget(ws *v1alpha1.NoteWorkspace) string {
	return fmt.Sprintf("http://%s-gateway-forwarded.%s.svc:8084", Name(ws), ws.Namespace)
}

// WorkspaceID returns the id under which the operator applies ws in its own stack. It comes from the slug and the
// namespace, so the next object with them finds the data, even if nothing released it.
func WorkspaceID(ws *v1alpha1.NoteWorkspace) string {
	return uuid.NewSHA1(uuid.NameSpaceDNS, []byte(Name(ws)+"."+ws.Namespace+".noteworks.dev")).String()
}
