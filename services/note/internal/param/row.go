package param

import (
	"encoding/json"
	"strings"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/note/internal/property"
	"noteworks.dev/services/note/internal/task"
)

// Rows is Selection for the rows of a table or board.
func Rows(actor note.Actor, parent note.ID, p noterest.ListRowsParams) (q property.Query, l List, err error) {
	if p.Filter != nil && !decode(*p.Filter, &q.Filters) {
		return q, l, property.ErrFilter()
	}
	if p.Sort != nil && !decode(*p.Sort, &q.Sorts) {
		return q, l, property.ErrSort()
	}
	q.Deep, q.NoTemplates = p.Deep != nil && *p.Deep, p.NoTemplates != nil && *p.NoTemplates
	if p.GroupBy != nil {
		q.GroupBy = *p.GroupBy
	}
	if p.TimeZone != nil {
		q.Zone, err = task.ParseZone(*p.TimeZone)
		if err != nil {
			return q, l, err
		}
	}
	l = RowList(actor, parent, q)
	q.Window, err = Window(p.Cursor, p.Limit, l)
	return q, l, err
}

// RowList identifies the list of a query for its cursors.
func RowList(actor note.Actor, parent note.ID, q property.Query) List {
	of := []string{string(parent), postgres.JSON(q.Filters), postgres.JSON(q.Sorts), q.GroupBy, postgres.JSON(q.Reach)}
	return List{Name: "rows", Actor: actor, Of: of}
}

// decode refuses unknown fields, because a filter that is ignored gives wrong rows.
func decode(text string, into any) bool {
	d := json.NewDecoder(strings.NewReader(text))
	d.DisallowUnknownFields()
	return d.Decode(into) == nil && !d.More()
}
