// Package retention decides which archives a backup deletes. It never deletes the last good copy: it counts
// only archives of the same data, installation and kind, and holds the one before a backup that has lost most of
// its notes.
//
// An installation's id is the UID of the operator's namespace. The single binary derives it from the file
// "installation", with its inode and time of birth. A hold is the file <archive>.hold, which contains its date.
//
// Imports the standard library.
package retention

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"
)

// Hold is how long an archive stays after the next one had under half of its notes.
const Hold = 30 * 24 * time.Hour

// LegacyPrefix begins the identity of data from before release 0.5.0. The migrations data_identities write
// it, too.
const LegacyPrefix = "legacy-"

// Archive is a file in a workspace's folder of backups.
type Archive struct {
	Name   string    `json:"name"`
	Time   time.Time `json:"time"`
	DataID string    `json:"dataId,omitempty"`
	Notes  int64     `json:"notes"`
	Bytes  int64     `json:"bytes"`
	// Installation wrote it. It is empty if the archive names none.
	Installation string `json:"installation,omitempty"`
	// HeldUntil is zero unless it has been held.
	HeldUntil time.Time `json:"heldUntil,omitzero"`
	// Error says why it cannot be restored. Such a file is neither counted nor deleted.
	Error string `json:"error,omitempty"`
}

// The purposes of the two archives that a recovery writes.
const BeforeRecovery, AfterRecovery = "before-recovery", "after-recovery"

// trial is how long after a recovery no archive is deleted. Somebody may be trying one after another, and in a new
// cluster, the first scheduled backup follows at once.
const trial = time.Hour

// HasPurpose reports whether an archive's name ends with this purpose.
func HasPurpose(name, purpose string) bool { return strings.HasSuffix(name, "-"+purpose+".zip") }

// SameData reports whether an archive with the identity archiveID is one of the data dataID. Archives without
// an identity belong to the data from before there were any.
func SameData(archiveID, dataID string) bool {
	return archiveID == dataID || archiveID == "" && strings.HasPrefix(dataID, LegacyPrefix)
}

var byTime = regexp.MustCompile(`(?:^|/)\d{8}T\d{6}Z(?:-` + Nightly + `)?\.zip(?:$|\?)`)

// Applies reports whether an archive's name or URL ends with a time, or with a time and the purpose Nightly. Other
// archives are never deleted.
func Applies(name string) bool { return byTime.MatchString(name) }

// NewestFirst compares archives by the time of their data. A name has the time of the request, which may have waited.
func NewestFirst(a, b Archive) int {
	return cmp.Or(b.Time.Compare(a.Time), strings.Compare(b.Name, a.Name))
}

// Policy says which archives a backup counts, and how many of them it keeps.
type Policy struct {
	Keep int
	// RecoveredFrom are the installations from whose archives the workspace was recovered.
	RecoveredFrom []string
	// Private means that no other installation can use the folder, whichever the archives name.
	Private bool
}

// Plan returns the archives to hold, with their HeldUntil, and those to delete, now that newest is written.
// all includes newest. Store the holds first.
func Plan(all []Archive, newest Archive, p Policy) (hold, expired []Archive) {
	own := []string{"", newest.Installation}
	for _, origin := range p.RecoveredFrom {
		if hasStopped(origin, all, newest) {
			own = append(own, origin)
		}
	}
	counted := slices.DeleteFunc(slices.Clone(all), func(a Archive) bool {
		isOwn := p.Private || slices.Contains(own, a.Installation)
		isSameKind := Applies(a.Name) && HasPurpose(a.Name, Nightly) == HasPurpose(newest.Name, Nightly)
		return a.Error != "" || !isOwn || !isSameKind || !SameData(a.DataID, newest.DataID)
	})
	slices.SortFunc(counted, NewestFirst)
	for i := 1; i < len(counted); i++ {
		a, next := counted[i], counted[i-1]
		if a.HeldUntil.IsZero() && 2*next.Notes < a.Notes {
			a.HeldUntil = newest.Time.Add(Hold)
			hold = append(hold, a)
		}
		if i >= p.Keep && a.Name != newest.Name && !a.HeldUntil.After(newest.Time) {
			expired = append(expired, a)
		}
	}
	isTrial := func(a Archive) bool { return HasPurpose(a.Name, AfterRecovery) && newest.Time.Sub(a.Time) < trial }
	if slices.ContainsFunc(all, isTrial) {
		return hold, nil
	}
	return hold, expired
}

// hasStopped reports whether an installation has written nothing since the first archive of the one that wrote
// newest, which a recovery leaves for good. Otherwise it still runs, and newest is a copy's.
func hasStopped(installation string, all []Archive, newest Archive) bool {
	first := newest.Time
	for _, a := range all {
		if a.Installation == newest.Installation && a.Time.Before(first) {
			first = a.Time
		}
	}
	isLater := func(a Archive) bool { return a.Installation == installation && a.Time.After(first) }
	return !slices.ContainsFunc(all, isLater)
}

// Alternate reports whether an installation has written an archive of the data of newest both before and after
// another one, in the last 30 days before newest. Then two of them use the folder, and one is a copy. The
// installation current counts as the last writer, unless it is empty.
func Alternate(all []Archive, newest Archive, current string) bool {
	writers := []string{current}
	for _, a := range slices.SortedFunc(slices.Values(all), NewestFirst) {
		if SameData(a.DataID, newest.DataID) && newest.Time.Sub(a.Time) < Hold {
			writers = append(writers, a.Installation)
		}
	}
	writers = slices.DeleteFunc(writers, func(id string) bool { return id == "" })
	turns := slices.Compact(writers)
	distinct := slices.Compact(slices.Sorted(slices.Values(turns)))
	return len(distinct) < len(turns)
}
