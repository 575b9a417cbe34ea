package listing

import (
	"slices"

	"noteworks.dev/services/note/internal/postgres"
)

// source names notes among which all selected ones are, for the SQL function candidates_of.
type source string

const fromVisible source = "visible"

func (l Lister) ofView() source {
	switch l.View {
	case ViewPinned:
		return "pinned"
	case ViewArchived:
		return "archived"
	case ViewTrash:
		return "trash"
	case ViewAll, ViewMine, ViewShared:
	}
	return fromVisible
}

func (l Lister) ofTree() (all []source) {
	if len(l.IDs) > 0 {
		all = append(all, "ids")
	}
	if l.ofSiblings() {
		all = append(all, "siblings")
	}
	if l.Below != "" {
		all = append(all, "branch")
	}
	return all
}

func (l Lister) ofTag() []source {
	switch {
	case l.Tag == "":
		return nil
	case l.IncludeSubtags:
		return []source{"subtags"}
	}
	return []source{"tag"}
}

func (l Lister) ofVerification() []source {
	if l.Verification == "" {
		return nil
	}
	return []source{"verified"}
}

const countCandidates = `-- SELECT notes
select count(*) from (select from candidates_of(:'source', :'person', :'selection') limit :'limit') c`

// smallSource returns a source with up to fewNotes if there is one, and otherwise a larger one.
func (l Lister) smallSource() (from source, isFew bool, err error) {
	args := l.Args()
	args["limit"] = fewNotes + 1
	for _, from = range slices.Concat(l.ofTree(), []source{l.ofView()}, l.ofTag(), l.ofVerification()) {
		args["source"] = from
		count, _, err := postgres.Row(l.tx, postgres.Value[int], countCandidates, args)
		if err != nil || count <= fewNotes {
			return from, true, err
		}
	}
	return from, false, nil
}

const selectCollection = `-- SELECT notes
select id from (select id from candidates_of(:'source', :'person', :'selection') offset 0) c
where :'source' = 'visible' or (select max(role) from roles_in(c.id, :'person')) > 0 limit :'limit'`

// Collection returns up to limit notes that the person sees in the selected tree, tag or view. It ignores the
// other filters, and may have a note twice.
func (l Lister) Collection(limit int) ([]string, error) {
	args := l.Args()
	args["source"], args["limit"] = slices.Concat(l.ofTree(), l.ofTag(), []source{l.ofView()})[0], limit
	return postgres.Rows(l.tx, postgres.Value[string], selectCollection, args)
}
