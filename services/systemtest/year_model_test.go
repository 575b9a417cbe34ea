package systemtest

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	textedit "noteworks.dev/services/api/edit"
	"noteworks.dev/test/client"
)

// This is what the manual says about texts and about time. treerules_test.go has the rules of access.

const (
	trashTime, sealTime = 30 * day, 30 * day
	// graceTime is how long a recovery keeps the trash and sealed notes at least.
	graceTime = 7 * day
	// maxVanished is the number of characters that cannot vanish between two versions of the history.
	maxVanished = 200
)

// knownText is what the workspace has acknowledged about a note.
type knownText struct {
	body string
	// versions has the body of each version that changed it.
	versions map[int]string
	// saved has the versions that were saved whole. Each was a revision at first.
	saved []int
	// promised has the words that must stay in the history.
	promised map[string]bool
	// comments has the word of each thread, as long as the text has had it without a break.
	comments map[string]string
	threads  int
}

var (
	wordPattern = regexp.MustCompile(`w\d{5}x`)
	filePattern = regexp.MustCompile(`/files/([0-9a-f-]{36})`)
)

// wordsIn returns the words that identify lines. Each is written only once.
func wordsIn(body string) []string { return wordPattern.FindAllString(body, -1) }

func filesIn(body string) (ids []string) {
	for _, match := range filePattern.FindAllStringSubmatch(body, -1) {
		ids = append(ids, match[1])
	}
	return ids
}

func newText(body string) *knownText {
	return &knownText{
		body: body, versions: map[int]string{1: body}, promised: map[string]bool{}, comments: map[string]string{},
	}
}

func (t *knownText) acknowledge(version int, body string) {
	t.body, t.versions[version] = body, body
	maps.DeleteFunc(t.comments, func(_, word string) bool { return !strings.Contains(body, word) })
}

// promise records that the history keeps the present text.
func (t *knownText) promise() {
	for _, word := range wordsIn(t.body) {
		t.promised[word] = true
	}
}

// at returns the body of a version, which may have changed only the trash.
func (t *knownText) at(version int) string {
	for t.versions[version] == "" {
		version--
	}
	return t.versions[version]
}

// vanished returns the length of the lines that a version between two others has, and neither of those.
func (t *knownText) vanished(older, newer int) (units int) {
	known := t.at(older) + t.at(newer)
	for version := older + 1; version < newer; version++ {
		for line := range strings.SplitSeq(t.versions[version], "\n") {
			if word := wordPattern.FindString(line); !strings.Contains(known, word) {
				known += word
				units += textedit.Length(line)
			}
		}
	}
	return units
}

// lines returns the lines that have a word, with their line breaks before them.
func (t *knownText) lines() (all []string) {
	for line := range strings.SplitSeq(t.body, "\n") {
		if wordPattern.MatchString(line) {
			all = append(all, "\n\n"+line)
		}
	}
	return all
}

// status returns the note's column on a board.
func (t *knownText) status() string {
	_, rest, _ := strings.Cut(t.body, "\nStatus: ")
	status, _, _ := strings.Cut(rest, "\n")
	return status
}

// leaver is a person who was offboarded.
type leaver struct {
	client.User
	token string
	// sealedUntil is zero when their notes are deleted or handed over.
	sealedUntil time.Time
}

// expiring is a way into a workspace that must not work after a time.
type expiring struct {
	what  string
	until time.Time
	works func(in *world) bool
	// isChecked is true after the first night after that time.
	isChecked bool
}

// ownerRules are the owner's choices in the words of the API.
type ownerRules struct{ signUp, apps string }

// noteTrash records when the notes in the trash expire.
func (y *year) noteTrash() {
	for _, p := range y.all() {
		if p.trashed == nil {
			delete(y.expiry, p)
		} else {
			y.expiry[p] = cmp.Or(y.expiry[p], y.clock.Now().Add(trashTime))
		}
	}
}

// expire removes from the model what the periodic jobs have deleted.
func (y *year) expire() {
	now := y.clock.Now()
	for _, l := range y.leavers {
		if !l.sealedUntil.IsZero() && l.sealedUntil.Before(now) {
			y.eraseSealed(l)
		}
	}
	for _, p := range y.where(func(p *node) bool { return p.trashed != nil && y.expiry[p].Before(now) }) {
		y.erase(p)
		y.done["the trash expires"]++
	}
}

// eraseSealed spares the notes that others have come to see, for example by joining a group. The owner gets them.
func (y *year) eraseSealed(l *leaver) {
	y.settle()
	l.sealedUntil = time.Time{}
	y.unseal(l)
	y.depart(l.ID, y.admin().User().ID, y.active())
	for _, p := range y.sealedOf(l) {
		y.erase(p)
		y.done["sealed notes expire"]++
	}
}

func (y *year) sealedOf(l *leaver) []*node {
	return y.where(func(p *node) bool { return p.top().owner == l.ID })
}

// unseal returns a leaver's notes to the pages.
func (y *year) unseal(l *leaver) {
	notes := y.sealedOf(l)
	y.pages = append(y.pages, notes...)
	y.sealed = slices.DeleteFunc(y.sealed, func(p *node) bool { return slices.Contains(notes, p) })
}

func (y *year) erase(top *node) {
	isGone := func(p *node) bool { return p.within(top) }
	y.pages, y.sealed = slices.DeleteFunc(y.pages, isGone), slices.DeleteFunc(y.sealed, isGone)
	top.leave()
}

// giveGrace follows a recovery.
func (y *year) giveGrace() {
	until := y.clock.Now().Add(graceTime)
	for p, at := range y.expiry {
		if at.Before(until) {
			y.expiry[p] = until
		}
	}
	for _, l := range y.leavers {
		if !l.sealedUntil.IsZero() && l.sealedUntil.Before(until) {
			l.sealedUntil = until
		}
	}
}
