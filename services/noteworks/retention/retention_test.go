package retention

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func day(n int) time.Time { return time.Date(2026, 1, n, 3, 0, 0, 0, time.UTC) }

func archive(n int, dataID string, notes int64) Archive {
	return Archive{Name: day(n).Format("20060102T150405Z.zip"), Time: day(n), DataID: dataID, Notes: notes}
}

func TestWhatABackupWithKeep1DeletesAndHolds(t *testing.T) {
	t.Parallel()
	held := archive(1, "a", 10)
	held.HeldUntil = day(32)
	late := archive(1, "a", 14)
	late.Time = day(3)
	unreadable := archive(1, "", 0)
	unreadable.Error = "access denied"
	for name, c := range map[string]struct {
		old, newest    Archive
		holds, deletes int
	}{
		"the same data":                     {archive(1, "a", 10), archive(2, "a", 10), 0, 1},
		"other data":                        {archive(1, "a", 10), archive(2, "b", 10), 0, 0},
		"a released archive, upgraded data": {archive(1, "", 10), archive(2, "legacy-a", 10), 0, 1},
		"a released archive, later data":    {archive(1, "", 10), archive(2, "a", 10), 0, 0},
		"no identities":                     {archive(1, "", 10), archive(2, "", 10), 0, 1},
		"exactly half":                      {archive(1, "a", 10), archive(2, "a", 5), 0, 1},
		"under half":                        {archive(1, "a", 10), archive(2, "a", 4), 1, 0},
		"held, and grown again":             {held, archive(31, "a", 10), 0, 0},
		"held for 30 days":                  {held, archive(32, "a", 4), 0, 1},
		"a name in the future":              {archive(9, "a", 10), archive(2, "a", 10), 0, 0},
		"requested first, written last":     {archive(2, "a", 6), late, 0, 1},
		"unreadable":                        {unreadable, archive(2, "legacy-a", 1), 0, 0},
		"a name of its own":                 {Archive{Name: "1-last.zip", DataID: "a"}, archive(2, "a", 1), 0, 0},
	} {
		hold, expired := Plan([]Archive{c.old, c.newest}, c.newest, Policy{Keep: 1})
		if len(hold) != c.holds || len(expired) != c.deletes || c.holds > 0 && hold[0] != held {
			t.Errorf("%s: holds %v, deletes %v", name, hold, expired)
		}
	}
}

func TestABackupSoonAfterARecoveryDeletesNothing(t *testing.T) {
	t.Parallel()
	newest := archive(3, "a", 10)
	for ago, deletes := range map[time.Duration]int{time.Minute: 0, 2 * time.Hour: 1} {
		recovered := Archive{Name: "1-after-recovery.zip", Time: newest.Time.Add(-ago)}
		_, expired := Plan([]Archive{archive(1, "a", 10), recovered, newest}, newest, Policy{Keep: 1})
		if len(expired) != deletes {
			t.Errorf("after %s, it deletes %v", ago, expired)
		}
	}
}

// folder takes a word for each day, the oldest first: its installation ("-" for none), and "*" if it is nightly.
func folder(days string) (all []Archive) {
	for i, word := range strings.Fields(days) {
		a := archive(i+1, "a", 10)
		a.Installation = strings.Trim(word, "-*")
		if strings.HasSuffix(word, "*") {
			a.Name = strings.Replace(a.Name, ".zip", "-nightly.zip", 1)
		}
		all = append(all, a)
	}
	return all
}

func TestABackupDeletesOnlyArchivesOfItsOwnKindAndInstallation(t *testing.T) {
	t.Parallel()
	recovered := Policy{RecoveredFrom: []string{"A"}}
	for name, c := range map[string]struct {
		days    string
		policy  Policy
		deleted []int
	}{
		"a nightly one beside others":            {"A - A* A*", Policy{}, []int{3}},
		"another one beside nightly ones":        {"- A A* A", Policy{}, []int{2, 1}},
		"a copy":                                 {"A A B B", Policy{}, []int{3}},
		"a command that knows no installation":   {"A - -", Policy{}, []int{2}},
		"recovered from a lost installation":     {"C A B B", recovered, []int{3, 2}},
		"recovered from one that goes on":        {"A B A B", recovered, []int{2}},
		"and has done so for over a month":       {"B*" + strings.Repeat(" -*", 40) + " A B", recovered, nil},
		"a folder that was copied with the data": {"A* B*", Policy{Private: true}, []int{1}},
	} {
		all := folder(c.days)
		c.policy.Keep = 1
		_, expired := Plan(all, all[len(all)-1], c.policy)
		var deleted []int
		for _, a := range expired {
			deleted = append(deleted, a.Time.Day())
		}
		if !slices.Equal(deleted, c.deleted) {
			t.Errorf("%s: deletes the days %v, want %v", name, deleted, c.deleted)
		}
	}
}

func TestArchivesAlternateIfAnInstallationReturnsWithinAMonth(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		days, current string
		want          bool
	}{
		{"A A A", "A", false},
		{"A - A", "B", false},
		{"A B B", "C", false},
		{"A B A", "C", true},
		{"A A B", "A", true},
		{"A B" + strings.Repeat(" A", 30), "A", false},
	} {
		all := folder(c.days)
		if got := Alternate(all, all[len(all)-1], c.current); got != c.want {
			t.Errorf("%s, seen by %s: %t", c.days, c.current, got)
		}
	}
}
