package transfer

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"
	"time"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/services/noteworks/retention"
)

// Result is what a Job's command prints.
type Result struct {
	Bytes     int64            `json:"bytes"`
	CreatedAt time.Time        `json:"createdAt"`
	Counts    map[string]int64 `json:"counts"`
	Workspace struct {
		DataID       string `json:"dataId"`
		Installation string `json:"installation,omitempty"`
	} `json:"workspace"`
	// Archives are those in the folder, the newest first, without the number Omitted of the oldest.
	Archives []retention.Archive `json:"archives"`
	Omitted  int32               `json:"omitted"`
	// Held are the archives that this backup has held.
	Held []retention.Archive `json:"held"`
	// DeletedAt is when the folder's workspace was last deleted on purpose.
	DeletedAt time.Time `json:"deletedAt,omitzero"`
	// Installation is the one that has listed the folder.
	Installation string `json:"installation,omitempty"`
	// Folders are those of the store, as namespace/name, without the number Omitted.
	Folders []string `json:"folders,omitempty"`
	// Report says what works after a restore or a recovery, and what does not.
	Report []string `json:"report,omitempty"`
	// UnusableFactors counts the authenticator apps and passkeys that do not work after it.
	UnusableFactors int32 `json:"unusableFactors,omitempty"`
}

// WithReport returns an event's message, followed by the report about a workspace.
func (r Result) WithReport(message string, ws *v1alpha1.NoteWorkspace) string {
	lines := append([]string{message}, r.Report...)
	if r.UnusableFactors > 0 {
		lines = append(lines, "If somebody cannot sign in: kubectl noteworks reset-password EMAIL "+
			"--remove-second-factor --namespace "+ws.Namespace+" --workspace "+ws.Name)
	}
	return strings.Join(lines, " ")
}

// maxMessage is what Kubernetes keeps of a termination message in a pod with up to four containers.
const maxMessage = 3 << 10

// TerminationMessage returns a command's output as the operator reads it. A long one is compressed, and omits the
// oldest archives until it fits.
func TerminationMessage(output []byte) string {
	var r Result
	if len(output) <= maxMessage || json.Unmarshal(output, &r) != nil {
		return string(output)
	}
	for {
		var packed bytes.Buffer
		w := gzip.NewWriter(&packed)
		_ = errors.Join(json.NewEncoder(w).Encode(r), w.Close()) // a buffer takes everything
		message := base64.StdEncoding.EncodeToString(packed.Bytes())
		if len(message) <= maxMessage || len(r.Archives)+len(r.Folders) == 0 {
			return message
		}
		had := len(r.Archives) + len(r.Folders)
		r.Archives, r.Folders = withoutOldest(r.Archives), r.Folders[:len(r.Folders)*19/20]
		r.Omitted += int32(had - len(r.Archives) - len(r.Folders))
	}
}

// withoutOldest omits a twentieth of the archives. It keeps the first readable one that is not an ordinary archive
// of the newest data, because that decides whether the operator warns about earlier data.
func withoutOldest(all []retention.Archive) []retention.Archive {
	keep := len(all) * 19 / 20
	newest := slices.IndexFunc(all, func(a retention.Archive) bool { return a.Error == "" })
	decisive := slices.IndexFunc(all, func(a retention.Archive) bool {
		isRecovery := retention.HasPurpose(a.Name, retention.AfterRecovery)
		return a.Error == "" && (isRecovery || a.DataID != all[newest].DataID)
	})
	if keep < 2 || decisive < keep {
		return all[:keep]
	}
	return append(all[:keep-1], all[decisive])
}

func decode(message string) (r Result, err error) {
	var text io.Reader = strings.NewReader(message)
	if !strings.HasPrefix(message, "{") {
		if text, err = gzip.NewReader(base64.NewDecoder(base64.StdEncoding, text)); err != nil {
			return r, err
		}
	}
	err = json.NewDecoder(text).Decode(&r)
	return r, err
}
