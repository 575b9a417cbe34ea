package auth

// Limits narrow what an API token may do within its scope. The zero value narrows nothing. The gateway refuses the
// operations that know nothing of them, and the note service applies them to notes.
type Limits struct {
	// Below is the id of the only note that the token sees, with the notes below it.
	Below string `json:"below,omitempty"`
	// OnlySuggest means that it can comment and suggest, and change nothing else.
	OnlySuggest bool `json:"onlySuggest,omitempty"`
	// NoSharing means that it can give nobody access to a note.
	NoSharing bool `json:"noSharing,omitempty"`
}
