package note

import "time"

// Verification is an editor's statement that a version of a note is correct.
type Verification struct {
	Version int32     `json:"version"`
	At      time.Time `json:"at"`
	By      PersonID  `json:"by"`
	ByName  string    `json:"byName"`
	// Months is the time between two reviews. DueAt is that of the next one, or zero without an end.
	Months int32     `json:"months"`
	DueAt  time.Time `json:"dueAt"`
	// Reviewer is the owner if the named one has left, or can no longer edit the note.
	Reviewer     PersonID `json:"reviewer"`
	ReviewerName string   `json:"reviewerName"`
}

// IsChangedIn reports whether a note with this version has changed since its verification, which may be nil.
func (v *Verification) IsChangedIn(version int32) bool { return v != nil && v.Version != version }

// Retirement says that a note is no longer in use, as one person sees it.
type Retirement struct {
	At     time.Time `json:"at"`
	By     PersonID  `json:"by"`
	ByName string    `json:"byName"`
	// Inherited means that a note above was retired. Above is that note.
	Inherited bool `json:"inherited"`
	// Above and Replacement are nil if the person cannot open them.
	Above       *Ref `json:"above"`
	Replacement *Ref `json:"replacement"`
}

// Ref names a note.
type Ref struct {
	ID    ID     `json:"id"`
	Title string `json:"title"`
}
