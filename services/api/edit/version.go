package edit

import (
	"encoding/json"
	"fmt"
	"strconv"
	"time"
)

// Version is what one commit did to a text: its edits, in order. The number counts up by one.
type Version struct {
	Version int    `json:"version"`
	Edits   []Edit `json:"edits"`
	// TypedAt is when its oldest edit was typed. Only the note service knows it.
	TypedAt time.Time `json:"-"`

	encoded []byte
}

// Edit is a change by one author, for the text that the edits before it produce. Key identifies the
// request that made it.
type Edit struct {
	Key     string `json:"key"`
	ActorID string `json:"actorId"`
	Change  Change `json:"change"`
	// Assistant means that the author's assistant made it.
	Assistant bool `json:"assistant,omitempty"`
	// BaseChecksum is the Checksum of the text before. Only the first edit of a version has it.
	BaseChecksum string `json:"baseChecksum,omitempty"`
	// Withheld has the parts of the text before that public links leave out, or would with a key, and that the edit has
	// changed.
	Withheld []Span `json:"withheld,omitempty"`
}

// Span is the units [From:To] of a text.
type Span struct {
	From int `json:"from"`
	To   int `json:"to"`
}

// Request asks the service to make a change. The change is for the text at Version; the service
// maps it over all edits since. It makes only one edit with the same key, so a request without an
// answer can be sent again.
type Request struct {
	Version int    `json:"version"`
	Key     string `json:"key"`
	Change  Change `json:"change"`
}

// NewVersion returns a version with these edits. Its JSON is made once, for all who receive it.
func NewVersion(version int, edits []Edit) (Version, error) {
	text, err := json.Marshal(edits)
	if err != nil {
		return Version{}, err
	}
	return Version{Version: version, Edits: edits, encoded: encode(version, text)}, nil
}

// StoredVersion is NewVersion for edits that are stored as JSON.
func StoredVersion(version int, edits []byte) (Version, error) {
	v := Version{Version: version, encoded: encode(version, edits)}
	if err := json.Unmarshal(edits, &v.Edits); err != nil {
		return Version{}, fmt.Errorf("edits of version %d: %w", version, err)
	}
	return v, nil
}

func encode(version int, edits []byte) []byte {
	b := append(make([]byte, 0, len(edits)+32), `{"version":`...)
	b = strconv.AppendInt(b, int64(version), 10)
	b = append(b, `,"edits":`...)
	return append(append(b, edits...), '}')
}

// JSON returns the version's JSON. Do not change it. It is nil unless the version comes from
// NewVersion or StoredVersion.
func (v Version) JSON() []byte { return v.encoded }
