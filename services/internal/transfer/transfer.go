// Package transfer implements archive.v1.ArchiveService for one service, and its client. It carries
// the entries of a workspace archive between the service's database and what writes or reads the file.
//
// It promises:
//   - Entries of any size pass with a small buffer on each side.
//   - A load that breaks off commits nothing.
//   - Only the callers named admin and operator have access, unless the service allows another one. Each
//     call is logged with its caller.
//   - Nobody else can freeze a workspace or read its State.
//
// Imports connect, the generated messages, and the internal packages admin, archive, errs, freeze, pgcopy,
// rpc, secret, telemetry and version.
package transfer

import (
	"context"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	archivev1 "noteworks.dev/services/api/gen/archive/v1"
	"noteworks.dev/services/api/gen/archive/v1/archivev1connect"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/errs"
)

// Description is what a service says about a workspace.
type Description struct {
	// Entries are those that Load needs, in this order. One that ends with a slash stands for all
	// entries that begin with it.
	Entries []string
	// These are empty in all services but user. People has at most two.
	Workspace, Title string
	People           []string
	// IdentityProvider is its issuer, if there is one.
	IdentityProvider string
	// SendsMail and SendsPush are settings of the user service, which a move checks.
	SendsMail, SendsPush bool
	// Access is only from the user service.
	Access *archivev1.Access
	// Errands are only from the user service; see Join.
	Errands []*archivev1.Errand
	// Version is that of the service. Only the client gets it.
	Version string
	// Data is the identity of what the service has.
	Data *workspacev1.DataState
	// The others are only from the note service. Indexing means that restored notes wait for the search index.
	Indexing, HasWebhooks, WebhooksDisabled bool
	// Webhooks is their number.
	Webhooks int32
}

// KeepExpired is how long API tokens, public links and invitations are stored after they have expired. The
// comparison of a restore allows that older ones are gone.
const KeepExpired = 30 * 24 * time.Hour

// Grace is how long a restore keeps sealed notes and the trash at least, because somebody may restore an old archive
// for just these notes. A move gives no grace.
const Grace = 7 * 24 * time.Hour

// Request is the workspace to dump.
type Request struct {
	Workspace string
	// Errands are from the user service's description, for the note service.
	Errands []*archivev1.Errand
}

// Target is the workspace to fill.
type Target struct {
	Workspace string
	// People are those who are there: the first owner, or nobody.
	People []string
	// Identity is stored with the data, unless it is nil.
	Identity *workspacev1.DataIdentity
}

// Store is a service's data.
type Store interface {
	// Describe returns the workspace with this slug. The note service needs its id instead, which may be empty.
	Describe(ctx context.Context, slug, workspace string) (Description, error)
	// Dump calls begun when changes are no longer included, and then writes all entries.
	Dump(ctx context.Context, of Request, begun func() error, to Writer) error
	// Load fills a workspace in one transaction. It calls commit when everything is written, and
	// commits only if that returns nil.
	Load(ctx context.Context, target Target, from Reader, commit func() error) error
}

// Writer takes entries one after the other.
type Writer interface {
	// Create begins an entry. Its writer is valid until the next one begins.
	Create(name string, modified time.Time) (io.Writer, error)
}

// Reader gives entries one after the other.
type Reader interface {
	// Next returns the next entry, or io.EOF. Its reader is valid until the next call.
	Next() (name string, content io.Reader, err error)
}

// TableEntry returns the name of the entry with a table's rows.
func TableEntry(table string) string { return "data/" + table + ".jsonl" }

// RulesEntry has the owner's rules for sign-up, second factors and apps. It is outside data/, which commands
// of all releases compare by hashes, because a restore can make a rule stricter.
const RulesEntry = "rules.json"

// Each calls load for each entry.
func Each(from Reader, load func(name string, content io.Reader) error) error {
	for {
		name, content, err := from.Next()
		if err == io.EOF { //nolint:errorlint // as io.Reader: an error that wraps it is another one
			return nil
		}
		if err != nil {
			return err
		}
		if err := load(name, content); err != nil {
			return err
		}
	}
}

// ErrUnknown is the error for an entry that the service does not expect.
func ErrUnknown(name string) error {
	return errs.Invalid("invalid-archive", "%s is not an entry of this service.", strings.ToValidUTF8(name, "?"))
}

// pieceSize is the size of a message's data.
const pieceSize = 256 << 10

// Streams reports whether a request may last as long as it goes on. It is for httpserver.WithStreams.
func Streams(r *http.Request) bool {
	return slices.Contains([]string{archivev1connect.ArchiveServiceDumpWorkspaceProcedure, archivev1connect.ArchiveServiceLoadWorkspaceProcedure}, r.URL.Path)
}
