package transfer

import (
	"fmt"
	"io"
	"regexp"
	"time"

	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/version"
)

// Pack is a workspace archive that is being written. It implements Writer.
type Pack struct{ zip *archive.Writer }

// NewPack begins the archive of a workspace.
func NewPack(to io.Writer, of archive.Workspace) (Pack, error) {
	p := Pack{archive.NewWriter(to, archive.Manifest{Program: version.Of(), CreatedAt: time.Now().UTC().Truncate(time.Second), Workspace: of})}
	readme, err := p.zip.Create("README.txt", time.Time{}, false)
	if err != nil {
		return p, err
	}
	if _, err := io.WriteString(readme, about); err != nil {
		return p, fmt.Errorf("write the archive: %w", err)
	}
	return p, nil
}

// Source returns what an archive says about its workspace, from the descriptions of the two services.
func Source(slug string, user, note Description) archive.Workspace {
	return archive.Workspace{
		Slug: slug, Title: user.Title, DataID: user.Data.GetIdentity().GetId(),
		NotArchived: &archive.NotArchived{Webhooks: note.Webhooks, ConnectedApps: user.Access.GetConnectedApps()},
	}
}

// about explains the archive to whoever unpacks it.
const about = `This is a workspace of Noteworks, a program for sharing notes.

notes/         every note as Markdown, with its comments at the top
trash/         the notes in the trash
files/         pictures and other files in the notes
data/          everything as lines of JSON, from which Noteworks restores it
rules.json     the rules for sign-up, second factors and apps
manifest.json  the size and SHA-256 of each file

data/ has hashes of passwords. Give it only to people who may administer the workspace.
`

// compressed matches files that zip makes no smaller.
var compressed = regexp.MustCompile(`(?i)^files/.*\.(?:png|jpe?g|gif|webp|avif|heic|mp[34]|m4a|mov|webm|og[ga]|zip|gz|7z|pdf|docx|xlsx|pptx|odt)$`)

// Create implements Writer.
func (p Pack) Create(name string, modified time.Time) (io.Writer, error) {
	return p.zip.Create(name, modified, compressed.MatchString(name))
}

// Close completes the archive. Without it, no program accepts it.
func (p Pack) Close() (archive.Manifest, error) {
	m, err := p.zip.Close()
	if err != nil {
		return m, fmt.Errorf("write the archive: %w", err)
	}
	return m, nil
}
