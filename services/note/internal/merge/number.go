package merge

import (
	"slices"
	"strconv"
	"strings"
)

const digits = "0123456789"

func isNumbered(marker string) bool { return strings.ContainsAny(marker, digits) }

func numberOf(marker string) int {
	n, _ := strconv.Atoi(strings.Trim(marker, " \t.)")) // 0 without a number
	return n
}

func withNumber(marker string, n int) string {
	if !isNumbered(marker) {
		return marker
	}
	indent := indentOf(marker)
	return indent + strconv.Itoa(n) + strings.TrimLeft(marker[len(indent):], digits)
}

func sameMarker(a, b string) bool { return withNumber(a, 0) == withNumber(b, 0) }

// markersOf returns the markers of a unit's children in the result. If a side has changed the items of a
// numbered list, it numbers them anew.
func markersOf(parent *unit) []string {
	renumber := parent.shape().kind == kindList && needsNumbers(parent)
	var next int
	if renumber {
		next = firstNumber(parent)
	}
	markers := make([]string, len(parent.children))
	for i, u := range parent.children {
		markers[i] = u.shape().marker
		if marker, ok := u.each(func(n *node) string { return n.marker }).agree(); ok && u.isInAll() {
			markers[i] = marker
		}
		if renumber {
			markers[i] = withNumber(markers[i], next)
		}
		if u.presence != suggested {
			next++
		}
	}
	return markers
}

func firstNumber(list *unit) int {
	if !list.isInAll() {
		return numberOf(list.shape().children[0].marker)
	}
	marker, _ := list.each(func(n *node) string { return n.children[0].marker }).agree()
	return numberOf(marker)
}

func needsNumbers(list *unit) bool {
	if list.in[late] == nil || list.in[saved] == nil {
		return list.in[base] != nil // what is left of a deleted list
	}
	if list.in[base] == nil {
		return true
	}
	if list.in[late].wholeText() == list.in[base].wholeText() {
		return false
	}
	old := list.in[base].children
	keeps := func(s side) bool {
		return slices.EqualFunc(old, list.in[s].children, func(a, b *node) bool { return a.unit == b.unit })
	}
	leftToMarkdown := len(old) > 1 && old[0].marker == old[1].marker // as in "1. 1. 1."
	return !leftToMarkdown && (!keeps(late) || !keeps(saved))
}

// paddingBelow returns the indentation that the blocks below an item lack with its new marker.
func paddingBelow(item *unit, marker string) string {
	if !isNumbered(marker) || len(item.children) == 0 {
		return ""
	}
	first := item.children[0]
	if first.shape().kind == kindList {
		first = first.children[0]
	}
	if widthOf(marker)-widthOf(indentOf(first.shape().marker)) == 1 {
		return " "
	}
	return ""
}
