package property

import (
	"encoding/json"
	"fmt"
	"maps"
	"strings"

	"gorm.io/gorm"

	"noteworks.dev/services/api/frontmatter"
	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/note/internal/index"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Extractor returns the index of properties.
func Extractor() index.Extractor {
	return index.Extractor{Tables: []string{"note_properties"}, Update: update}
}

const selectIndexed = `-- SELECT note_properties
select note_id, version, properties from note_properties where own(workspace_id) and note_id = any(:'ids'::uuid[])`

// update returns an event for each note whose properties have changed. For the others, it only runs one query.
func update(tx *gorm.DB, in note.WorkspaceID, notes []*index.Note) (events []event.Event, _ error) {
	known := map[note.ID]OfVersion{}
	err := postgres.Each(tx, func(s postgres.Scanner) error {
		var (
			id  note.ID
			row OfVersion
		)
		err := s.Scan(&id, &row.Version, jsonInto{&row.Values})
		known[id] = row
		return err
	}, selectIndexed, postgres.Named{"ids": index.IDs(notes)})
	if err != nil {
		return nil, fmt.Errorf("read the index of properties: %w", err)
	}
	for _, n := range notes {
		values, row := storable(frontmatter.Find(n.Body).Properties()), known[n.ID]
		if row.Version > n.Version || maps.EqualFunc(values, row.Values, frontmatter.Value.Equal) {
			continue
		}
		changed, err := index.Announce(tx, in, n.ID, &notev1.PropertiesChanged{NoteId: string(n.ID)})
		if err != nil {
			return nil, err
		}
		if changed == nil {
			continue // deleted meanwhile
		}
		if err := save(tx, in, n.ID, n.Version, values); err != nil {
			return nil, err
		}
		events = append(events, changed...)
	}
	return events, nil
}

// The row stays when the last property goes, so that its version holds off a slower writer.
const upsert = `-- INSERT note_properties
insert into note_properties as p (workspace_id, note_id, version, properties, bytes)
values (:'workspace', :'note', :'version', :'properties'::text::jsonb, octet_length(:'properties'))
on conflict (workspace_id, note_id) do update
	set version = excluded.version, properties = excluded.properties, bytes = excluded.bytes
	where p.version <= excluded.version`

func save(tx *gorm.DB, in note.WorkspaceID, id note.ID, version int32, values Values) error {
	_, err := postgres.Exec(tx, upsert, postgres.Named{
		"workspace": in, "note": id, "version": version, "properties": postgres.JSON(storable(values)),
	})
	if err != nil {
		return fmt.Errorf("index the properties of note %s: %w", id, err)
	}
	return nil
}

// storable removes NUL from the texts. YAML can write it as an escape, and jsonb refuses it.
func storable(values Values) Values {
	for _, value := range values {
		for i, text := range value.Texts {
			value.Texts[i] = strings.ReplaceAll(text, "\x00", "")
		}
	}
	return values
}

// jsonInto reads a column of JSON. Null leaves the target as it is.
type jsonInto struct{ target any }

// Scan implements sql.Scanner.
func (j jsonInto) Scan(src any) error {
	switch src := src.(type) {
	case string:
		return json.Unmarshal([]byte(src), j.target)
	case []byte:
		return json.Unmarshal(src, j.target)
	}
	return nil
}
