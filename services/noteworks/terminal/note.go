package terminal

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"noteworks.dev/services/api/fold"
	"noteworks.dev/services/noteworks/command"
)

// note is a note or an entry of a list.
type note struct {
	ID, Title, Body, Excerpt, Role string
	Version                        int
	UpdatedAt                      time.Time
	Retirement                     *struct{}
	Verification                   *struct{ DueAt time.Time }
	// all is what the API sent, which -o json prints.
	all json.RawMessage
}

// UnmarshalJSON implements json.Unmarshaler.
func (n *note) UnmarshalJSON(text []byte) error {
	type fields note
	n.all = slices.Clone(text)
	return json.Unmarshal(text, (*fields)(n))
}

// MarshalJSON implements json.Marshaler.
func (n *note) MarshalJSON() ([]byte, error) { return n.all, nil }

// warning is empty unless a reader should not rely on the note.
func (n *note) warning() string {
	switch v := n.Verification; {
	case n.Retirement != nil:
		return "retired"
	case v != nil && !v.DueAt.IsZero() && v.DueAt.Before(time.Now()):
		return "overdue for review"
	}
	return ""
}

// pageSize is the largest page of the API.
const pageSize = 100

// noteList is a page of notes, or several.
type noteList struct {
	Items                  []*note
	NextCursor             string
	Truncated, IndexBehind bool
}

// list returns up to most notes; 0 means all. Empty parameters are left out.
func (a *api) list(ctx context.Context, query url.Values, most int) (noteList, error) {
	for name := range query {
		if query.Get(name) == "" {
			query.Del(name)
		}
	}
	for all := []*note{}; ; {
		size := pageSize
		if most > 0 {
			size = min(size, most-len(all))
		}
		query.Set("limit", strconv.Itoa(size))
		var page noteList
		if err := a.Call(ctx, http.MethodGet, "notes?"+query.Encode(), nil, &page); err != nil {
			return noteList{}, err
		}
		if all = append(all, page.Items...); page.NextCursor == "" || most > 0 && len(all) >= most {
			page.Items = all
			return page, nil
		}
		query.Set("cursor", page.NextCursor)
	}
}

var idOrAddress = regexp.MustCompile(`(?:^|/n/)([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})(?:$|[/?#])`)

// idOf returns the id of the note with this id, address or whole title. A title that several notes have is an error.
// Titles that only look the same count if no note has the exact one.
func (a *api) idOf(ctx context.Context, name string) (string, error) {
	if found := idOrAddress.FindStringSubmatch(name); found != nil {
		return found[1], nil
	}
	if fold.Text(name) == "" {
		return "", command.Misused("the name of a note is empty")
	}
	ids, err := a.titled(ctx, name, strings.EqualFold)
	if err == nil && len(ids) == 0 {
		ids, err = a.titled(ctx, name, func(x, y string) bool { return fold.Text(x) == fold.Text(y) })
	}
	if err != nil {
		return "", err
	}
	switch len(ids) {
	case 0:
		return "", fmt.Errorf("no note has the title %q. To find it: noteworks search WORDS", name)
	case 1:
		return ids[0], nil
	}
	return "", fmt.Errorf("%d notes have the title %q. Name one by its id: %s", len(ids), name, strings.Join(ids, " "))
}

// titled returns the ids of the notes that have this title. Archived notes count only if no other note has it.
func (a *api) titled(ctx context.Context, title string, same func(x, y string) bool) (ids []string, _ error) {
	for _, view := range []string{"all", "archived"} {
		for _, words := range []string{title, ""} { // the search finds a new note only a moment later
			found, err := a.list(ctx, url.Values{"q": {words}, "view": {view}}, pageSize)
			if err != nil {
				return nil, err
			}
			for _, n := range found.Items {
				if same(n.Title, title) && !slices.Contains(ids, n.ID) {
					ids = append(ids, n.ID)
				}
			}
		}
		if len(ids) > 0 {
			break
		}
	}
	return ids, nil
}

// idOfFlag returns the empty id for a flag that is not set.
func (a *api) idOfFlag(ctx context.Context, name string) (string, error) {
	if name == "" {
		return "", nil
	}
	return a.idOf(ctx, name)
}

func (a *api) read(ctx context.Context, name string) (*note, error) {
	id, err := a.idOf(ctx, name)
	if err != nil {
		return nil, err
	}
	n := &note{}
	return n, a.Call(ctx, http.MethodGet, "notes/"+id, nil, n)
}
