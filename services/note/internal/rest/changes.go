package rest

import (
	"context"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/history"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/rewrite"
	"noteworks.dev/services/note/internal/typing"
)

// maxEditKey is the length of the longest key of an edit, in characters.
const maxEditKey = 64

// ListChanges is GET /api/v1/notes/{id}/changes.
func (a *API) ListChanges(ctx context.Context, r noterest.ListChangesRequestObject) (noterest.ListChangesResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	since := int32(1)
	if r.Params.Since != nil {
		if since = *r.Params.Since; since < 1 {
			return nil, errs.Invalid("invalid-since", "A version is a whole number from 1.").WithField("since")
		}
	}
	base, err := baseOf(since, r.Params.TextChecksum)
	if err != nil {
		return nil, err
	}
	versions, err := a.History.Versions(ctx, actor, id, base)
	if errs.CodeOf(err) == "change-invalid" {
		err = errs.Invalid("invalid-since", "The note has no version %d.", since).WithField("since")
	}
	if err != nil {
		return nil, err
	}
	return changes{version: since, versions: versions, minimal: prefersMinimal(r.Params.Prefer)}, nil
}

// ChangeText is POST /api/v1/notes/{id}/changes.
func (a *API) ChangeText(ctx context.Context, r noterest.ChangeTextRequestObject) (noterest.ChangeTextResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	switch {
	case r.Body.Version < 1:
		return nil, errInvalidVersion()
	case r.Body.Change.Len() == 0 && r.Body.Change.NewLen() == 0:
		return nil, errs.Invalid("nothing-to-change", "Give a change of the text.").WithField("change")
	case !param.IsKey(r.Body.Key, maxEditKey):
		return nil, errInvalidKey().WithField("key")
	}
	typed, err := editOf(r)
	if err != nil {
		return nil, err
	}
	versions, err := a.Typing.Type(ctx, actor, id, typed)
	if err != nil {
		return nil, err
	}
	a.Admission.RecordKeystroke()
	return changes{version: r.Body.Version, versions: versions, minimal: prefersMinimal(r.Params.Prefer)}, nil
}

func editOf(r noterest.ChangeTextRequestObject) (e typing.Edit, err error) {
	e = typing.Edit{Change: r.Body.Change, Key: r.Body.Key}
	if seen := r.Params.SeenVersion; seen != nil {
		if *seen < 1 || *seen > r.Body.Version {
			return e, errs.Invalid("invalid-seen-version", "Seen-Version is a number from 1 to the edit's version.")
		}
		e.Seen = *seen
	}
	if e.TypedAt, err = typedAtOf(r.Params.TypedAt); err != nil {
		return e, err
	}
	e.Base, err = baseOf(r.Body.Version, r.Params.TextChecksum)
	return e, err
}

func typedAtOf(milliseconds *int64) (time.Time, error) {
	if milliseconds == nil {
		return time.Time{}, nil
	}
	if *milliseconds < 0 {
		return time.Time{}, errs.Invalid("invalid-typed-at", "Typed-At is a number of milliseconds since 1970.")
	}
	return time.UnixMilli(*milliseconds), nil
}

func prefersMinimal(prefer *string) bool { return prefer != nil && *prefer == "return=minimal" }

func baseOf(version int32, checksum *string) (history.Base, error) {
	if checksum == nil {
		return history.Base{Version: version}, nil
	}
	if len(*checksum) != 8 || strings.Trim(*checksum, "0123456789abcdef") != "" {
		return history.Base{}, errs.Invalid("invalid-checksum", "Text-Checksum has 8 lowercase hexadecimal digits.")
	}
	return history.Base{Version: version, Checksum: *checksum}, nil
}

// MergeText is POST /api/v1/notes/{id}/changes/merge.
func (a *API) MergeText(ctx context.Context, r noterest.MergeTextRequestObject) (noterest.MergeTextResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	if r.Body.Version < 1 {
		return nil, errInvalidVersion()
	}
	late := rewrite.Late{Base: r.Body.Base, Version: r.Body.Version}
	if late.TypedAt, err = typedAtOf(r.Params.TypedAt); err != nil {
		return nil, err
	}
	for _, e := range r.Body.Edits {
		if !param.IsKey(e.Key, maxEditKey) {
			return nil, errInvalidKey().WithField("edits")
		}
		late.Edits = append(late.Edits, edit.Edit{Key: e.Key, Change: e.Change})
	}
	m, err := a.Rewrite.Merge(ctx, actor, id, late)
	if err != nil {
		return nil, err
	}
	answer := noterest.MergeText200JSONResponse{Note: noteJSON(&m.Access), Conflicts: each(m.Conflicts, func(c rewrite.Conflict) noterest.Conflict {
		return noterest.Conflict{ThreadId: string(c.Thread), Saved: c.Saved, Late: c.Late}
	})}
	if m.Other != "" {
		answer.Other = new(who(m.Other, m.OtherName))
	}
	return answer, nil
}

func errInvalidVersion() error {
	return errs.Invalid("invalid-version", "A version is a whole number from 1.").WithField("version")
}

func errInvalidKey() *errs.Error {
	return errs.Invalid("invalid-key", "The key of an edit has 1 to %d visible ASCII characters.", maxEditKey)
}

// changes is the response of ListChanges and ChangeText. It copies the versions' JSON, because many people may
// get the same.
type changes struct {
	version  int32 // of the request
	versions history.Versions
	minimal  bool
}

// VisitListChangesResponse writes the response.
func (c changes) VisitListChangesResponse(w http.ResponseWriter) error { return c.write(w) }

// VisitChangeTextResponse writes the response.
func (c changes) VisitChangeTextResponse(w http.ResponseWriter) error { return c.write(w) }

func (c changes) write(w http.ResponseWriter) error {
	version := int(c.version)
	if n := len(c.versions); n > 0 {
		version = c.versions[n-1].Version
	}
	if c.minimal {
		c.versions = nil
		w.Header().Set("Preference-Applied", "return=minimal")
	}
	body := fmt.Appendf(nil, `{"version":%d,"versions":[`, version)
	for i, v := range c.versions {
		if i > 0 {
			body = append(body, ',')
		}
		body = append(body, v.JSON()...)
	}
	body = append(body, "]}"...)
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Content-Length", strconv.Itoa(len(body)))
	_, err := w.Write(body)
	return err
}
