package merge

import (
	"cmp"
	"slices"
	"strings"

	"noteworks.dev/services/api/frontmatter"
)

// strays returns the nodes of a merged text, without its front matter, that are saved blocks or rows under a heading or
// in a column that neither side gave them. A renamed heading or column is the same one. Each unit has the saved node
// as its base, and the merged one as its saved node.
func strays(text string, from texts) []*node {
	parse := func(text string) *node { return parseBlocks(text[len(frontmatter.Find(text).Text):], nil) }
	if text == from[saved] || strings.Count(text, "\n") >= maxUnits {
		return nil
	}
	root := newUnits(parse(from[saved]))
	match(root, saved, parse(text))
	all := slices.DeleteFunc(root.in[saved].all(), func(n *node) bool {
		isSaved := n.unit != nil && n.kind.hasText() && (n.kind == kindRow || n.text == n.unit.in[base].text)
		return !isSaved || hasPlaceOf(n, n.unit.in[base], nil)
	})
	if len(all) > 0 {
		match(root, late, parse(from[late]))
	}
	return slices.DeleteFunc(all, func(n *node) bool { return hasPlaceOf(n, n.unit.in[base], n.unit.in[late]) })
}

// hasPlaceOf reports whether n has the heading and the columns of some of the sides' nodes, which may be nil.
func hasPlaceOf(n *node, sides ...*node) bool {
	heading := headingOf(n)
	sameHeading := func(in *node) bool {
		return in != nil &&
			(heading.text == headingOf(in).text || heading.unit != nil && heading.unit == headingOf(in).unit)
	}
	sameColumns := func(in *node) bool { return in != nil && hasSameColumns(in, n) }
	return slices.ContainsFunc(sides, sameHeading) && slices.ContainsFunc(sides, sameColumns)
}

// movedBack returns a text whose strays are at the end of the blocks below their saved heading, if it is there.
func movedBack(text string, found []*node) string {
	front := frontmatter.Find(text).Text
	body := text[len(front):]
	var edits []splice
	ends := map[*node]int{}
	for _, n := range found {
		home := headingOf(n.unit.in[base]).unit.in[saved]
		if home == nil || n.kind == kindRow || n.kind == kindHeading || n.owner().kind == kindItem {
			continue
		}
		if _, known := ends[home]; !known {
			ends[home] = endOfOwnBlocks(home)
		}
		at, end := ends[home], n.start+len(n.marker+n.wholeText())
		arrival := "\n\n" + body[n.start:end]
		if at == 0 {
			arrival = body[n.start:end] + "\n\n"
		}
		edits = append(edits, splice{n.start - len(n.gap), end, ""}, splice{at, at, arrival})
	}
	slices.SortStableFunc(edits, func(a, b splice) int { return cmp.Or(a.from-b.from, a.to-b.to) })
	var moved strings.Builder
	done := 0
	for _, e := range edits {
		moved.WriteString(body[done:max(done, e.from)] + e.text)
		done = max(done, e.to)
	}
	return front + moved.String() + body[done:]
}

// endOfOwnBlocks returns the offset behind the last block before the subheadings of a heading or the root.
func endOfOwnBlocks(heading *node) int {
	last := heading
	for _, n := range heading.all() {
		if n.kind == kindHeading {
			break
		}
		last = n
	}
	return max(0, last.start+len(last.marker+last.text))
}

// splice replaces the bytes [from:to] of a text.
type splice struct {
	from, to int
	text     string
}

// headingOf returns the root for a node without one.
func headingOf(n *node) *node {
	for n = n.parent; n.kind != kindHeading && n.kind != kindRoot; {
		n = n.parent
	}
	return n
}

// hasSameColumns reports whether no value of a row has gone to another column that both tables have.
func hasSameColumns(row, now *node) bool {
	if row.kind != kindRow || now.kind != kindRow {
		return true
	}
	byColumn := func(row *node) map[string]string {
		values, cells := map[string]string{}, cellsOf(row.text)
		for _, column := range columnsOf(row.parent).children {
			values[column.text] = valueAt(cells, column.start)
		}
		return values
	}
	was, is := byColumn(row), byColumn(now)
	left := map[string]bool{}
	for name, value := range was {
		if other, stays := is[name]; stays && other != value && value != "" {
			left[value] = true
		}
	}
	for name, value := range is {
		if other, existed := was[name]; existed && other != value && left[value] {
			return false
		}
	}
	return true
}
