package task

import (
	"cmp"
	"math"
	"time"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/note"
)

const secondsPerDay = 24 * 60 * 60

// undated is the rank of a task without a date: a day after the year 9999.
const undated = 3e6

// compare is the order of the indexes.
func compare(a, b Task) int {
	return cmp.Or(
		cmp.Compare(cmp.Or(a.Due, noDate), cmp.Or(b.Due, noDate)),
		cmp.Compare(a.Note, b.Note),
		cmp.Compare(a.Line, b.Line),
	)
}

// positionOf has the days since 1970 as its rank, and the line in place of a version.
func positionOf(t Task) note.Position {
	p := note.Position{Rank: undated, ID: string(t.Note), Version: t.Line}
	if day, err := time.Parse(time.DateOnly, t.Due); err == nil {
		p.Rank = float32(day.Unix() / secondsPerDay)
	}
	return p
}

// dayAt returns the date of any position, also of an invented one.
func dayAt(p note.Position) string {
	days := min(max(p.Rank, math.MinInt32), undated)
	day := time.Unix(int64(days)*secondsPerDay, 0).UTC().Format(time.DateOnly)
	if !markdown.IsDay(day) {
		return noDate
	}
	return day
}
