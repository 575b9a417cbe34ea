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

	"noteworks.dev/services/noteworks/command"
)

// note is a note or an entry of a list.
type note struct {
	ID, Title, Body, Excerpt, Role string
	Version                        int
	UpdatedAt                      time.Time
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
		if err := a.call(ctx, http.MethodGet, "notes?"+query.Encode(), nil, &page); err != nil {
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
// Archived notes count only if no other note has the title.
func (a *api) idOf(ctx context.Context, name string) (string, error) {
	if found := idOrAddress.FindStringSubmatch(name); found != nil {
		return found[1], nil
	}
	if strings.TrimSpace(name) == "" {
		return "", command.Misused("the name of a note is empty")
	}
	ids, err := a.titled(ctx, name, "all")
	if err == nil && len(ids) == 0 {
		ids, err = a.titled(ctx, name, "archived")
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

// titled returns the ids of the notes in a view that have this title.
func (a *api) titled(ctx context.Context, title, view string) ([]string, error) {
	var ids []string
	for _, query := range []url.Values{{"q": {title}}, {}} { // the search finds a new note only a moment later
		query.Set("view", view)
		found, err := a.list(ctx, query, pageSize)
		if err != nil {
			return nil, err
		}
		for _, n := range found.Items {
			if strings.EqualFold(n.Title, title) && !slices.Contains(ids, n.ID) {
				ids = append(ids, n.ID)
			}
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
	return n, a.call(ctx, http.MethodGet, "notes/"+id, nil, n)
}
