package rest

import (
	"context"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/property"
)

// GetProperties is GET /api/v1/notes/{id}/properties.
func (a *API) GetProperties(
	ctx context.Context, r noterest.GetPropertiesRequestObject,
) (noterest.GetPropertiesResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	present, err := a.Properties.Read(ctx, actor, id)
	return noterest.GetProperties200JSONResponse{Version: present.Version, Properties: present.Values}, err
}

// SetProperty is PATCH /api/v1/notes/{id}/properties.
func (a *API) SetProperty(
	ctx context.Context, r noterest.SetPropertyRequestObject,
) (noterest.SetPropertyResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	renames := r.Body.NewName != nil && *r.Body.NewName != ""
	if renames && r.Body.Value == nil && !valueOf(r.Body.Remove) {
		present, err := a.Properties.Rename(ctx, actor, id, r.Body.Name, *r.Body.NewName)
		return noterest.SetProperty200JSONResponse{Version: present.Version, Properties: present.Values}, err
	}
	if renames || (r.Body.Value != nil) == valueOf(r.Body.Remove) {
		return nil, errs.Invalid("invalid-value", "Give one of value, remove and newName.").WithField("value")
	}
	c := property.Change{Name: r.Body.Name}
	if r.Body.Value != nil {
		c.Value = *r.Body.Value
	}
	if r.Body.Previous != nil {
		c.Previous = *r.Body.Previous
	}
	present, err := a.Properties.Set(ctx, actor, id, c)
	return noterest.SetProperty200JSONResponse{Version: present.Version, Properties: present.Values}, err
}

// ListRows is GET /api/v1/notes/{id}/rows.
func (a *API) ListRows(ctx context.Context, r noterest.ListRowsRequestObject) (noterest.ListRowsResponseObject, error) {
	_, ctx, actor := incoming(ctx)
	id, err := param.NoteID(r.Id)
	if err != nil {
		return nil, err
	}
	q, l, err := param.Rows(actor, id, r.Params)
	if err != nil {
		return nil, err
	}
	rows, err := a.Properties.Rows(ctx, actor, id, q)
	if err != nil {
		return nil, err
	}
	page := noterest.ListRows200JSONResponse{
		Items: each(rows.Items, rowJSON), Count: rows.Count, NextCursor: l.Cursor(rows.Next),
		MoreGroups: unlessZero(rows.MoreGroups),
	}
	if q.GroupBy != "" {
		page.Groups = new(each(rows.Groups, func(g property.Group) noterest.RowGroup {
			return noterest.RowGroup{Value: g.Value, Count: g.Count, Ids: postgres.IDs(g.First)}
		}))
	}
	return page, nil
}

// ListPropertyOffers is GET /api/v1/properties.
func (a *API) ListPropertyOffers(
	ctx context.Context, r noterest.ListPropertyOffersRequestObject,
) (_ noterest.ListPropertyOffersResponseObject, err error) {
	_, ctx, actor := incoming(ctx)
	var parent note.ID
	if r.Params.Parent != nil {
		if parent, err = param.NoteID(*r.Params.Parent); err != nil {
			return nil, err
		}
	}
	reach := property.Reach{Deep: valueOf(r.Params.Deep), NoTemplates: valueOf(r.Params.NoTemplates)}
	offers, err := a.Properties.Offers(ctx, actor, parent, reach, valueOf(r.Params.Unrestricted))
	items := each(offers, func(o property.Offer) noterest.PropertyOffer {
		return noterest.PropertyOffer{Name: o.Name, List: o.IsList, Values: o.Values}
	})
	return noterest.ListPropertyOffers200JSONResponse{Items: items}, err
}

func rowJSON(r property.Row) noterest.Row {
	return noterest.Row{
		Id: string(r.ID), Title: r.Title, CreatedAt: r.CreatedAt.UTC(), UpdatedAt: r.UpdatedAt.UTC(),
		Version: r.Version, Properties: r.Values, CanEdit: r.CanEdit,
		Verification: verificationJSON(r.Verification, r.IsChanged), Retired: unlessZero(r.IsRetired),
		Locked: unlessZero(r.IsLocked),
	}
}
