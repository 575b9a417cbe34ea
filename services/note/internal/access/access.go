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
// Parameters of the functions that return SQL are SQL, too: a placeholder or a column, never input.
package access

// Role returns SQL for the role of a person in a note, as a note.Role. It ignores the trash.
func Role(id, person string) string { return roleAmong(id, Principals(person)) }

// Sees returns the condition that a person has a role in a note. It ignores the trash.
func Sees(id, person string) string { return Role(id, person) + ` > 0` }

// RoleWithout is Role as if the person were not this principal.
func RoleWithout(id, person, principal string) string {
	return roleAmong(id, `array_remove(`+Principals(person)+`, `+principal+`::uuid)`)
}

// roleAmong reads the few roles of the scope. Without "is true", PostgreSQL searches an index once for each
// principal, and somebody may have 500.
func roleAmong(id, principals string) string {
	return `coalesce((select max(held.role) from scope_roles held
	where held.scope_id = ` + scopeOf(id) + ` and (held.principal_id = any(` + principals + `)) is true), 0)`
}

// IsShared returns the condition that others than the owner have a role in a note.
func IsShared(id string) string { return holds(id, string(Shared)) }

// SeenByOthers returns the condition that an active person other than the owner sees a note now. In the
// trash, that can only be the person who trashed it.
func SeenByOthers(id string) string {
	return `exists (select from notes seen, lateral (` + Readers("seen.id") + `) reader
	where seen.id = ` + id + ` and reader.id <> seen.owner_id and (seen.trashed_at is null or reader.id = seen.trashed_by)
		and (select who.active from people who where who.id = reader.id))`
}

// IsForGroup returns the condition that a group or everybody has a role in a note.
func IsForGroup(id string) string { return holds(id, "held.is_group") }

func holds(id, condition string) string {
	return `coalesce((select true from scope_roles held where held.scope_id = ` + scopeOf(id) + ` and ` + condition + ` limit 1), false)`
}

func scopeOf(id string) string {
	return `(select place.scope_id from places place where place.note_id = ` + id + `)`
}

// Principals returns SQL for an array of a person, their groups, and everybody.
func Principals(person string) string {
	return `(select array[me.id]
		|| array(select ms.group_id from memberships ms where ms.person_id = me.id and ms.member)
		|| array(select who.workspace_id from people who where who.id = me.id and ` + belongs + `)
	from (select ` + person + `::uuid as id) me)::uuid[]`
}

// belongs is the condition that the person who is one of everybody.
const belongs = `who.name_version > 0 and not who.deleted and not who.guest`

// Held selects the roles for NotesOf.
type Held string

// The kinds of roles.
const (
	Any    Held = "true"
	Owned  Held = "held.role = 4"
	Shared Held = "held.role < 4"
)

// NotesOf returns a query for the notes (id) in which a person has a role: Sees from the other end. A
// note comes once for each of their principals.
func NotesOf(person string, held Held) string {
	return `select place.note_id as id from (` + ScopesOf(person, held) + `) held
	cross join lateral (select note_id from places where scope_id = held.scope_id offset 0) place`
}

// ScopesOf returns a query for the scopes (scope_id) in which a person has a role. The order makes PostgreSQL use the
// index by principal. In a small workspace, the primary key is as good, and that plan would serve the large ones, too.
func ScopesOf(person string, held Held) string {
	return `select held.scope_id from scope_roles held where held.principal_id = any(` + Principals(person) + `) and ` + string(held) + `
	order by held.principal_id, held.scope_id offset 0`
}

// Tops returns a query for the places (note_id, position) of the notes in which a person has a role, and none in
// the parent. Such a note begins a scope.
func Tops(person string, held Held) string {
	return `select top.note_id, top.position from (
	select distinct scope_id from (` + ScopesOf(person, held) + `) held
) scope, lateral (select note_id, parent_id, position from places where note_id = scope.scope_id offset 0) top
where top.parent_id is null or not ` + Sees("top.parent_id", person)
}

// PeopleOf returns a query for the people (id) whom a principal stands for.
func PeopleOf(principal, isGroup string) string {
	return `select ` + principal + ` as id where not ` + isGroup + `
	union all select ms.person_id from memberships ms where ` + isGroup + ` and ms.group_id = ` + principal + ` and ms.member
	union all select who.id from people who where ` + principal + ` = current_setting('noteworks.workspace_id')::uuid and ` + belongs
}

// Readers returns a query for the people (id) with a role in a note, once for each of their principals.
func Readers(id string) string {
	return `select one.id from scope_roles held, lateral (` + PeopleOf("held.principal_id", "held.is_group") + `) one where held.scope_id = ` + scopeOf(id)
}
