package systemtest

import (
	"slices"
)

// These are the rules of docs/trees.md, written without regard to speed.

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
	given          map[string]int // by the id of a person or a group
	trashed        *trashing
	link           *publicLink // with the notes below
	publisher      string
}

// trashing is what notes have in common that went to the trash together.
type trashing struct {
	first *node
	by    string
}

type forest struct {
	pages  []*node
	groups map[string][]string
}

func (p *node) top() *node {
	if p.parent == nil {
		return p
	}
	return p.parent.top()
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
	if p.top().owner == who {
		return owner
	}
	for principal, given := range p.given {
		if principal == who || principal == "everybody" || slices.Contains(f.groups[principal], who) {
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
	for _, below := range p.branch() {
		delete(below.given, p.top().owner)
	}
	f.keepEditor(who, p)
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
