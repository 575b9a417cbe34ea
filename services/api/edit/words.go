package edit

import "regexp"

var wordOrMark = regexp.MustCompile(`(?s)[\pL\pN\pM]+|.`)

// BetweenWords is Between that also keeps the words that changed lines share. Then two changes in one paragraph leave
// alone what is between them: a comment's words, or somebody else's edit.
func BetweenWords(before, after string) Change {
	before = PlainBreaks(before)
	var d difference
	old, at := startCursor(before), 0
	for _, p := range Between(before, after).Parts() {
		same, _ := old.take(p.From - at) // the change was made of this text
		replaced, _ := old.take(p.To - p.From)
		d.keep(same)
		if at = p.To; len(replaced)+len(p.Text) > maxLines {
			d.replace(replaced, p.Text)
		} else {
			had, has := wordOrMark.FindAllString(replaced, -1), wordOrMark.FindAllString(p.Text, -1)
			d.compareLines(had, has, Matches(had, has))
		}
	}
	d.keep(before[old.at:])
	return Change{sections: d.sections, inserted: d.text.String()}
}
