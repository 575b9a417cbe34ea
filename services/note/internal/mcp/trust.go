package mcp

import (
	"fmt"
	"strings"
	"time"

	"noteworks.dev/services/note/internal/note"
)

// statusOf says in words whether a reader can rely on a note. It is empty if nobody has said anything about that.
func statusOf(n *note.Access, now time.Time) string {
	var all []string
	if r := n.Retirement; r != nil {
		all = append(all, "Retired on "+r.At.UTC().Format(time.DateOnly)+": do not rely on it.")
		if r.Replacement != nil {
			all = append(all, fmt.Sprintf("The note %s replaces it.", r.Replacement.ID))
		}
	}
	if v := n.Verification; v != nil {
		all = append(all, fmt.Sprintf("Verified by %s on %s.", v.ByName, v.At.UTC().Format(time.DateOnly)))
		if !v.DueAt.IsZero() && !v.DueAt.After(now) {
			all = append(all, "Its review is overdue since "+v.DueAt.UTC().Format(time.DateOnly)+".")
		}
		if v.IsChangedIn(n.Version) {
			all = append(all, fmt.Sprintf("The verified version is %d, and not this one.", v.Version))
		}
	}
	if n.Locked {
		all = append(all, "Locked: ask the person before you change it.")
	}
	return strings.Join(all, " ")
}
