// Package withheld tells whether an edit would show visitors what public links have left out of a text so far: its
// properties, a section that looks like them, or the settings of a view.
//
// Package typing refuses such an edit, and tree.UnlessPublic repeats it if no link shows the note. A saved edit
// records where it changed such text, because the server has no earlier texts to check a concurrent edit against.
package withheld

import "noteworks.dev/services/internal/errs"

// ErrWouldShow refuses such an edit, unless the actor has MayShowWithheld.
var ErrWouldShow = errs.Conflict("shows-withheld",
	"Visitors of this public note would see text that they do not get now: properties, or the settings of a view. "+
		"Keep the lines around that text. To publish it, edit the note in the app, and reload it if it does not ask. "+
		"A request to the API can have the header Show-Withheld: true.")

// ShownUnseen reports whether a merge shows text that its author has not seen become public, when they turned base
// into own. They cannot have agreed to that.
func ShownUnseen(base, own, saved, merged string) bool {
	b, o, s, m := divide(base), divide(own), divide(saved), divide(merged)
	if shownByMerge(o, s, m) || copiedByMerge(o, s, m) {
		return true
	}
	return shown(s, m) && (b.hidden() != s.hidden() || !shown(b, o))
}

// copiedByMerge reports whether a merge shows a line that one side withholds, and neither shows.
func copiedByMerge(own, saved, merged divided) bool {
	hidden := own.hidden() + saved.hidden()
	return hidden != "" && hasSameLine(surplus(hidden, ""), surplus(merged.public(), own.public()+"\n"+saved.public()))
}
