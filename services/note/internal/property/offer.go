package property

import (
	"context"

	"gorm.io/gorm"

	"noteworks.dev/services/note/internal/access"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// Offers come from the last maxSampled siblings. A longer value than maxOffered bytes is not one to pick.
const maxSampled, maxNames, maxValues, maxOffered = 1_000, 100, 50, 400

// Offer is a property that siblings have, with its values, the most frequent first.
type Offer struct {
	Name   string
	IsList bool // in most of them
	Values []string
}

const selectOffers = `-- SELECT note_properties
with source as (
	select note_id, position from siblings_of(:'person', :'selection') where not :'deep'
	union all select note_id, position from branch_of((:'selection'::jsonb ->> 'parent')::uuid, :'person')
	where :'deep' and steps > 0
), in_template as (
	select below.note_id from note_tags tag, lateral branch_of(tag.note_id, :'person') below
	where own(tag.workspace_id) and :'no_templates' and tag.tag_key = 'template'
		and tag.note_id in (select note_id from source)
), sibling as (
	select i.properties from (select * from source order by position desc offset 0) s,
		lateral (select properties from note_properties where own(workspace_id) and note_id = s.note_id offset 0) i
	where (select max(role) from roles_in(s.note_id, :'person')) > 0
		and (select trashed_at is null from notes where own(workspace_id) and id = s.note_id)
		and not (:'unrestricted' and (select restricted from places where own(workspace_id) and note_id = s.note_id))
		and s.note_id not in (select note_id from in_template)
	order by s.position desc limit :'sampled'
), entry as (
	select e.key as name, e.value, jsonb_typeof(e.value) = 'array' as is_list from sibling, jsonb_each(properties) e
), counted as (
	select name, text, row_number() over (partition by name order by count(*) desc, text) as rank
	from entry, jsonb_array_elements_text(case when is_list then value else jsonb_build_array(value) end) text
	where octet_length(text) between 1 and :'bytes' group by name, text
), named as (
	select name, count(*) as uses, 2 * count(*) filter (where is_list) > count(*) as is_list
	from entry group by name order by uses desc, name limit :'names'
)
select name, is_list, coalesce(jsonb_agg(text order by rank) filter (where rank <= :'values'), '[]')
from named left join counted using (name) group by name, uses, is_list order by uses desc, name`

// Offers returns the properties of the notes below one that the actor sees, the most frequent first.
// Without a parent, they are those of the notes at the top. With unrestricted, they are those
// of the children that every reader of the parent sees.
func (s Properties) Offers(
	ctx context.Context, actor note.Actor, parent note.ID, reach Reach, unrestricted bool,
) ([]Offer, error) {
	selection := map[string]any{"top": true}
	switch {
	case parent != "":
		selection = map[string]any{"parent": parent}
	case actor.Restrictions.Below != "":
		selection = map[string]any{"onlyTop": actor.Restrictions.Below}
	}
	return postgres.Get(ctx, s.DB, actor.Workspace, func(tx *gorm.DB) ([]Offer, error) {
		if parent != "" {
			if err := access.Check(tx, actor, parent, note.ToRead); err != nil {
				return nil, err
			}
		}
		return postgres.Rows(tx, func(s postgres.Scanner) (o Offer, err error) {
			err = s.Scan(&o.Name, &o.IsList, (*postgres.Texts)(&o.Values))
			return o, err
		}, selectOffers, postgres.Named{
			"person": actor.Person, "selection": postgres.JSON(selection), "unrestricted": unrestricted,
			"deep": reach.Deep && parent != "" && !unrestricted, "no_templates": reach.NoTemplates,
			"sampled": maxSampled, "names": maxNames, "values": maxValues, "bytes": maxOffered,
		})
	})
}
