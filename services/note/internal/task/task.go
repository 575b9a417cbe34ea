// Package task lists the tasks of all notes, changes one from that list, and reminds people of them. A task is a
// line of Markdown, and the tables are only an index.
//
// It guarantees:
//   - Access, the trash and templates are decided when the index is read.
//   - A change is an ordinary edit of the line that was listed, or is refused.
//   - A person gets at most one reminder for a note and a day.
package task

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"regexp"
	"strconv"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/notification"
	"noteworks.dev/services/note/internal/postgres"
)

// MaxPerNote is how many tasks of a note are listed.
const MaxPerNote = 5_000

// The lengths of a listed text, of its heading and parent, and of the Markdown that is read for them,
// in characters.
const maxText, maxHeading, maxMarkdown = 300, 100, notification.MaxQuote

// Tasks has the use cases.
type Tasks struct{ DB *postgres.DB }

// Task is a task as a person sees it.
type Task struct {
	Note      note.ID
	NoteTitle string
	Ref
	Heading, Parent, Text string // plain text
	Markdown              string // of Text
	Done, Cancelled       bool
	Due                   string // YYYY-MM-DD, or empty
	Assignees             []string
	CanEdit, IsLocked     bool
}

// Ref names a line in a version of a note.
type Ref struct {
	Version, Line int32
	// Latest is the version that the note had when the task was listed. The index may not have seen it yet.
	Latest int32
	// Checksum is that of all tasks. Versions with the same one have the same tasks in the same lines.
	Checksum string
}

// Encode returns the form that clients get.
func (r Ref) Encode() string {
	return fmt.Sprintf("%d.%d.%d.%s", r.Version, r.Line, r.Latest, r.Checksum)
}

var encodedRef = regexp.MustCompile(`^(\d{1,9})\.(\d{1,9})\.(\d{1,9})\.([0-9a-f]{16})$`)

// ParseRef reads what Encode returns.
func ParseRef(text string) (Ref, error) {
	parts := encodedRef.FindStringSubmatch(text)
	if parts == nil {
		return Ref{}, errs.Invalid("invalid-ref", "Give the ref of a listed task.").WithField("ref")
	}
	version, _ := strconv.ParseInt(parts[1], 10, 32) // nine digits fit
	line, _ := strconv.ParseInt(parts[2], 10, 32)
	latest, _ := strconv.ParseInt(parts[3], 10, 32)
	return Ref{Version: int32(version), Line: int32(line), Latest: int32(latest), Checksum: parts[4]}, nil
}

// checksum is empty for no tasks. It includes the first task that is not listed, which makes a note truncated.
func checksum(all []markdown.Task) string {
	if len(all) == 0 {
		return ""
	}
	sum := sha256.New()
	for _, t := range all[:min(len(all), MaxPerNote+1)] {
		heading := note.Beginning(t.Heading, maxMarkdown)
		sum.Write(fmt.Appendf(nil, "%d %t %s %s\n%s\n%s\n", t.Line, t.Done, t.Due, t.People, t.Words, heading))
	}
	return hex.EncodeToString(sum.Sum(nil)[:8])
}

// detailsChecksum also covers what does not tell a task from another one.
func detailsChecksum(all []markdown.Task) string {
	if len(all) == 0 {
		return ""
	}
	sum := sha256.New()
	sum.Write([]byte(checksum(all)))
	for _, t := range all[:min(len(all), MaxPerNote)] {
		sum.Write(fmt.Appendf(nil, "%t %s\n", t.Cancelled, note.Beginning(t.Parent, maxMarkdown)))
	}
	return hex.EncodeToString(sum.Sum(nil)[:8])
}

// plain returns the beginning of a line of Markdown without its marks. After a box, "1." begins no list.
func plain(words string, length int) string {
	if words == "" {
		return ""
	}
	return note.Beginning(markdown.Beginning("[ ] "+note.Beginning(words, maxMarkdown)), length)
}
