package history

import (
	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/internal/errs"
)

// Base is the text that a client has. After a recovery of the database, version numbers are used a
// second time, so only both fields together identify it.
type Base struct {
	Version int32
	// Checksum is the text's edit.Checksum. If it is empty, the version alone counts.
	Checksum string
}

// After is Since, but also requires that the note had the client's text at that version. body is the
// text at present. An edit that was saved without a checksum fits any text.
func (v Versions) After(base Base, present int32, body string) (Versions, error) {
	if base.Checksum != "" && base.Version > present {
		return nil, errTextDiffers(base.Version)
	}
	missed, err := v.Since(base.Version, present)
	if err != nil || base.Checksum == "" {
		return missed, err
	}
	if checksum := missed.checksumBefore(body); checksum != "" && checksum != base.Checksum {
		return nil, errTextDiffers(base.Version)
	}
	return missed, nil
}

// checksumBefore returns the checksum of the text that these versions have turned into body.
func (v Versions) checksumBefore(body string) string {
	for _, version := range v {
		if len(version.Edits) > 0 {
			return version.Edits[0].BaseChecksum
		}
	}
	return edit.Checksum(body)
}

func errTextDiffers(version int32) error {
	return errs.Conflict("text-differs", "Your text is not version %d of the note. Keep it and load the note.", version)
}
