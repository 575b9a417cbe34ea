package systemtest

import (
	"slices"
	"strings"
)

// These are the rules of docs/use/trees.md, written without regard to speed.

const (
	noRole = iota
	viewer
	commenter
	editor
	owner
)

func roleName(role int) string { return []string{"", "viewer", "commenter", "editor", "owner"}[role] }

// node is a note as the rules know it.
type node struct {
	id, name, file string
	parent         *node
	children       []*node
	owner, author  string // the owner counts at the top
	restricted     bool
	retired        bool
	review         *review        // of its verification
	given          map[string]int // by the id of a person or a group
	trashed        *trashing
	link           *publicLink // with the notes below
	publisher      string
	// files are those that it has, and addresses those in its text. earlier has the addresses of some versions.
	files, addresses []string
	earlier          map[int][]string
}

// trashing is what notes have in common that went to the trash together.
type trashing struct {
	first *node
	by    string
}

type forest struct {
	pages  []*node
	groups map[string][]string
	guest  string          // is not one of everybody
	left   map[string]bool // people
	sealed []*node         // of those who left
}

func (p *node) top() *node {
	if p.parent == nil {
		return p
	}
	return p.parent.top()
}

// isPrivate reports whether no share holds in the note, not even for an empty group.
func (p *node) isPrivate() bool {
	for who, role := range p.given {
		if role > noRole && who != p.top().owner {
			return false
		}
	}
	return p.restricted || p.parent == nil || p.parent.isPrivate()
}

// branch returns the note and all below it.
func (p *node) branch() []*node {
	all := []*node{p}
	for _, child := range p.children {
		all = append(all, child.branch()...)
	}
	return all
}

func (f *forest) role(who string, p *node) (role int) {
	if f.left[who] {
		return noRole
	}
	if p.top().owner == who {
		return owner
	}
	for principal, given := range p.given {
		if principal == who || principal == "everybody" && who != f.guest || slices.Contains(f.groups[principal], who) {
			role = max(role, given)
		}
	}
	if p.parent != nil && !p.restricted {
		role = max(role, f.role(who, p.parent))
	}
	return role
}

func (f *forest) sees(who string, p *node) bool {
	return p != nil && p.trashed == nil && f.role(who, p) > noRole
}

func (f *forest) seesTrashed(who string, p *node) bool {
	return p.trashed != nil && (f.role(who, p) == owner || p.trashed.by == who && f.role(who, p) > noRole)
}

// refusal returns the code for somebody who lacks a role; none if they have it.
func (f *forest) refusal(who string, p *node, needed int) string {
	switch {
	case !f.sees(who, p):
		return "not-found"
	case f.role(who, p) < needed:
		return "role-too-low"
	}
	return ""
}

func (f *forest) refusesTrash(who string, p *node) string {
	needed := map[bool]int{true: owner, false: editor}[p.parent == nil]
	if code := f.refusal(who, p, needed); code != "" {
		return code
	}
	if slices.ContainsFunc(p.branch(), func(below *node) bool { return below.trashed == nil && !f.sees(who, below) }) {
		return "hidden-notes-below"
	}
	return ""
}

func (f *forest) refusesMove(who string, p, to *node) string {
	if to != nil && f.role(who, to) == noRole {
		return "not-found"
	}
	if code := f.refusal(who, p, editor); code != "" {
		return code
	}
	if to != nil && f.refusal(who, to, editor) != "" {
		return f.refusal(who, to, editor)
	}
	switch {
	case (to == nil || to.top() != p.top()) && f.role(who, p) != owner:
		return "role-too-low"
	case slices.Contains(p.branch(), to):
		return "cycle"
	}
	return ""
}

// move puts a note before the sibling at an index.
func (f *forest) move(who string, p, to *node, index func([]*node) int) {
	p.owner = p.top().owner
	p.leave()
	if p.parent = to; to == nil {
		p.restricted = false
	} else {
		to.children = slices.Insert(to.children, index(to.children), p)
	}
	f.changeOwner(p, p.owner)
	f.keepEditor(who, p)
}

// changeOwner follows a branch's move or gift. The previous owner stays an editor wherever no role comes from above.
func (f *forest) changeOwner(p *node, previous string) {
	for _, below := range p.branch() {
		if below.restricted || below.parent == nil {
			below.given[previous] = editor
		}
		delete(below.given, p.top().owner)
	}
}

func (p *node) leave() {
	if p.parent != nil {
		p.parent.children = slices.DeleteFunc(p.parent.children, func(other *node) bool { return other == p })
	}
}

func (f *forest) keepEditor(who string, p *node) {
	if f.role(who, p) < editor {
		p.given[who] = editor
	}
}

// published reports whether the link of top shows p.
func (f *forest) published(top, p *node) bool {
	if p == top {
		return top.link != nil && f.refusal(top.publisher, top, editor) == ""
	}
	return p.trashed == nil && !p.restricted && p.parent != nil && f.published(top, p.parent)
}

// hasPausedSite reports whether a note has a site whose publisher has left.
func (f *forest) hasPausedSite(p *node) bool {
	return p.link != nil && strings.HasPrefix(p.link.URL, "site.") && f.left[p.publisher]
}

// isPausedPage reports whether a paused site would show a note.
func (f *forest) isPausedPage(p *node) bool {
	return p != nil && p.trashed == nil && (f.hasPausedSite(p) || !p.restricted && f.isPausedPage(p.parent))
}

// reaches reports whether somebody gets from top to p by notes that they see.
func (f *forest) reaches(who string, top, p *node) bool {
	return f.sees(who, p) && (p == top || f.reaches(who, top, p.parent))
}

// names returns the names of those notes for which is returns true.
func names(pages []*node, is func(*node) bool) []string {
	all := []string{}
	for _, p := range pages {
		if is(p) {
			all = append(all, p.name)
		}
	}
	return all
}

// opens reports whether somebody can open a note, also in the trash.
func (f *forest) opens(who string, p *node) bool { return f.sees(who, p) || f.seesTrashed(who, p) }

// within reports whether a note is top or below it. All notes are within nil.
func (p *node) within(top *node) bool { return top == nil || slices.Contains(top.branch(), p) }

// readsFile reports whether somebody can read a file by one of the notes within top.
func (f *forest) readsFile(who string, top *node, file string) bool {
	return slices.ContainsFunc(slices.Concat(f.pages, f.sealed), func(p *node) bool {
		return slices.Contains(p.files, file) && f.opens(who, p) && p.within(top)
	})
}

// depart cuts a leaver's trees where shared and private notes meet. The shared ones go to the successor, and are
// returned. others are all active people.
func (f *forest) depart(who, successor string, others []string) (handedOver []*node) {
	f.left[who] = true
	shared := func(p *node) bool {
		return f.isPausedPage(p) || slices.ContainsFunc(others, func(other string) bool { return f.opens(other, p) })
	}
	own := slices.DeleteFunc(slices.Clone(f.pages), func(p *node) bool { return p.top().owner != who })
	for {
		at := slices.IndexFunc(own, func(p *node) bool { return p.parent != nil && shared(p) != shared(p.parent) })
		if at < 0 {
			break
		}
		own[at].cut(who)
	}
	for _, p := range own {
		if !shared(p) {
			f.sealed = append(f.sealed, p)
		} else if p.parent == nil {
			handedOver = append(handedOver, p)
		}
	}
	f.pages = slices.DeleteFunc(f.pages, func(p *node) bool { return slices.Contains(f.sealed, p) })
	for _, p := range handedOver {
		p.owner = successor
		f.changeOwner(p, who)
	}
	return handedOver
}

// cut makes a note the top of a tree. If it went to the trash with a note above, it is there by itself now.
func (p *node) cut(owner string) {
	p.leave()
	p.parent, p.restricted, p.owner = nil, false, owner
	if together := p.trashed; together != nil {
		alone := &trashing{p, together.by}
		for _, below := range p.branch() {
			if below.trashed == together {
				below.trashed = alone
			}
		}
	}
}
