package merge

import (
	"regexp"
	"slices"
	"strings"

	"noteworks.dev/services/api/markdown"
)

const (
	anyBox    = `\[[ xX/-]\]`
	boxLength = len("[ ]")
	// maxTask is the size in bytes up to which an item is merged as a task. Each new assignee parses it again.
	maxTask = 4000
)

var leadingBox = regexp.MustCompile(`^` + anyBox + ` `)

// link matches an inline link. Its groups are the text and the address.
var link = regexp.MustCompile(`\[([^\[\]]*)\]\(([^()\s]+)\)`)

// task is the first paragraph of a task, and its parts as Markdown.
type task struct {
	text, box, words, date string
	dateAt                 int
	// people are the mentions before and after the words. One among them is part of the statement.
	people []string
}

func parseTask(text string) (t task, ok bool) {
	const marker = "- "
	if len(text) > maxTask {
		return t, false
	}
	found := markdown.Tasks(marker + text)
	if len(found) == 0 || found[0].Paragraph.From != len(marker) {
		return t, false
	}
	t = task{text: text, box: text[:boxLength], words: text[boxLength:]}
	if found[0].Due != "" {
		from, to := found[0].Date.From-len(marker), found[0].Date.To-len(marker)
		t.date, t.dateAt = text[from:to], from
		t.words = strings.TrimRight(text[boxLength:from], " ") + text[to:]
	}
	mentions := mentionsIn(t.words)
	t.words = strings.TrimSpace(t.words)
	for _, mention := range mentions {
		t.cutPerson(mention, strings.CutPrefix)
	}
	for _, mention := range slices.Backward(mentions) {
		t.cutPerson(mention, strings.CutSuffix)
	}
	slices.Sort(t.people)
	return t, true
}

func mentionsIn(text string) (all []string) {
	for _, found := range link.FindAllStringSubmatch(text, -1) {
		if markdown.TargetOf(found[2]).Kind == markdown.Person {
			all = append(all, found[0])
		}
	}
	return all
}

func (t *task) cutPerson(mention string, cut func(text, affix string) (string, bool)) {
	if rest, found := cut(t.words, mention); found {
		t.words, t.people = strings.TrimSpace(rest), append(t.people, mention)
	}
}

// hasPartsOf reports whether two tasks have the same box, date and assignees.
func (t *task) hasPartsOf(other *task) bool {
	return t.box == other.box && t.date == other.date && slices.Equal(t.people, other.people)
}

// mergeItem merges the sentences of an item. A task's box is in none of them, so that it is never doubled.
func mergeItem(t texts, at run) []piece {
	if p, ok := mergeTask(t); ok {
		return []piece{p}
	}
	var boxes texts
	for s, text := range t {
		boxes[s] = leadingBox.FindString(text)
	}
	if boxes[saved] == "" || boxes[base] == "" || boxes[late] != boxes[base] {
		return mergeParts(t, sentenceParser(t), at)
	}
	for s := range t {
		t[s] = t[s][len(boxes[s]):]
	}
	return append([]piece{agreed(boxes[saved])}, mergeParts(t, sentenceParser(t), at)...)
}

// mergeTask merges an item in which a side has changed the box, the date or the assignees. ok is
// false if it is no task, or if only its words are left to merge.
func mergeTask(t texts) (_ piece, ok bool) {
	var in [3]task
	for s, text := range t {
		if in[s], ok = parseTask(text); !ok {
			return piece{}, false
		}
	}
	old, ours, theirs := &in[base], &in[late], &in[saved]
	if old.words == ours.words && old.words == theirs.words {
		return mergeTaskParts(old, ours, theirs), true
	}
	for _, s := range changed() {
		other := &in[s.other()]
		if other.words != old.words && !in[s].hasPartsOf(old) && !in[s].hasPartsOf(other) {
			return disputed(t), true
		}
	}
	return piece{}, false
}

// mergeTaskParts makes the late side's changes in the saved text of a task with unchanged words.
func mergeTaskParts(old, ours, theirs *task) piece {
	box, _ := texts{old.box, ours.box, theirs.box}.agree()
	date, agrees := texts{old.date, ours.date, theirs.date}.agree()
	with := func(date string) string {
		return withPeople(box+theirs.withDate(date)[boxLength:], old, ours, theirs)
	}
	p := agreed(with(date))
	if !agrees {
		p.late = with(ours.date)
	}
	merged, ok := parseTask(p.text)
	if !ok || merged.words != old.words || haveOtherSuccessors(old, ours, theirs) {
		return disputed(texts{old.text, ours.text, theirs.text})
	}
	return p
}

func (t *task) withDate(date string) string {
	before, after := t.text[:t.dateAt], t.text[t.dateAt+len(t.date):]
	switch {
	case date == t.date:
		return t.text
	case t.date == "":
		return strings.TrimRight(t.text, " ") + " " + date
	case date == "":
		return strings.TrimRight(before, " ") + after
	}
	return before + date + after
}

// withPeople removes and adds the assignees in a text as the late side has done.
func withPeople(text string, old, ours, theirs *task) string {
	for _, gone := range missing(old.people, ours.people) {
		text = strings.Replace(text, " "+gone, "", 1)
	}
	for _, added := range missing(missing(ours.people, old.people), theirs.people) {
		now, _ := parseTask(text)
		at, place := strings.Index(ours.text, added), len(strings.TrimRight(text, " "))
		switch {
		case at < strings.Index(ours.text, ours.words):
			place = boxLength
		case now.date != "" && now.dateAt+len(now.date) == place && (ours.date == "" || at < ours.dateAt):
			place = len(strings.TrimRight(text[:now.dateAt], " "))
		}
		text = text[:place] + " " + added + text[place:]
	}
	return text
}

// haveOtherSuccessors reports whether both sides have removed an assignee, and added different ones.
func haveOtherSuccessors(old, ours, theirs *task) bool {
	bothRemoved := missing(missing(old.people, ours.people), theirs.people)
	return len(bothRemoved) > 0 && !slices.Equal(missing(ours.people, old.people), missing(theirs.people, old.people))
}

// missing returns the values that others lacks.
func missing(values, others []string) []string {
	return slices.DeleteFunc(slices.Clone(values), func(v string) bool { return slices.Contains(others, v) })
}
