// Package access decides who has which role in a note. It is the only package that writes grants, and
// every way to read a note uses its SQL.
//
// It guarantees:
//   - A grant names a principal: a person, a group or everybody. It is never expanded, so sharing
//     with everybody and joining a group are one row each.
//   - A person's role is the highest of their principals.
//   - A role holds for all notes below, down to a restricted one. RolesIn is that rule.
//   - Reading needs no recursion. Each note names its scope, and scope_roles has all roles that hold
//     there. Only a Branch changes them, under the lock of its tree.
//
// The migrations access_functions and query_functions have the SQL functions, such as roles_in and notes_of. The
// Go functions that return SQL take SQL, too: a placeholder or a column, never input.
//
// A scope begins at the nearest note above that is at the top, is restricted or has grants. A change of places or
// grants locks the tree's top note, then the rows of the branch, and derives the branch's scopes again. So two moves
// cannot make a cycle, and no edit is checked against roles that are about to be revoked.
package access

// Role returns SQL for the role of a person in a note, as a note.Role. It ignores the trash.
func Role(id, person string) string {
	return `coalesce((select max(role) from roles_in(` + id + `, ` + person + `)), 0)`
}

// Sees returns the condition that a person has a role in a note. It ignores the trash.
func Sees(id, person string) string { return Role(id, person) + ` > 0` }

// IsShared returns the condition that others than the owner have a role in a note.
func IsShared(id string) string {
	return `coalesce((select true from scope_roles held where own(held.workspace_id) and held.role < 4
		and held.scope_id = ` + scopeOf(id) + ` limit 1), false)`
}

// SeenByOthers returns the condition that an active person other than the owner sees a note now. In the
// trash, that can only be the person who trashed it.
func SeenByOthers(id string) string {
	return `exists (select from notes seen, readers_of(seen.id) reader
	where own(seen.workspace_id) and seen.id = ` + id + ` and reader.id <> seen.owner_id
		and (seen.trashed_at is null or reader.id = seen.trashed_by)
		and (select who.active from people who where own(who.workspace_id) and who.id = reader.id))`
}

// IsPage returns the condition that a note is a page of a site at one of the tops, which is an array of ids. It does
// not matter whether that site is paused.
func IsPage(id, tops string) string {
	return `(cardinality(` + tops + `) > 0
	and exists (select from (` + Sources(id) + `) source where source.note_id = any(` + tops + `))
	and not ` + InDraft(id) + `
	and exists (select from notes page
		where own(page.workspace_id) and page.id = ` + id + ` and page.trashed_at is null))`
}

func scopeOf(id string) string {
	return `(select place.scope_id from places place where own(place.workspace_id) and place.note_id = ` + id + `)`
}
