package cli

import (
	"bufio"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/transfer"
)

// adjustments declares how a restored workspace may differ from its archive: by what the restore changes on
// purpose, and by what is due right after it. The package's comment has the same list.
//
// The rows of both sides pass the rule of their table, which removes the allowed difference. All else must be equal.
type adjustments struct {
	written time.Time // the archive
	// forgotten is the time before which expired credentials may be deleted.
	forgotten time.Time
	owner     string
	people    map[string]row
	// expired are the guests whose time is over, and whom the archive has as active.
	expired map[string]bool
	// orphans has the owner of each note whose owner was deleted during the backup.
	orphans map[string]string
	// logged has the ids of the archive's audit entries that no retention can have deleted.
	logged map[uuid.UUID]bool
}

// treatment says how a row is compared.
type treatment int

const (
	asWritten treatment = iota // byte by byte
	byFields                   // as the rule has left it
	ignored
)

// rule may change a row if it returns byFields.
type rule func(row) treatment

func (a adjustments) rules() map[string]rule {
	return map[string]rule{
		"people":        a.person,
		"api_tokens":    a.issuedBy("person_id"),
		"links":         a.issuedBy("person_id"),
		"invitations":   a.issuedBy("created_by"),
		"factors":       factor,
		"notes":         a.note,
		"grants":        a.grant,
		"notifications": a.notification,
		auditLog:        a.auditEntry,
	}
}

// person allows that sealed notes are kept longer, and that an expired guest is deactivated.
func (a adjustments) person(r row) treatment {
	archived := a.people[r.text("id")]
	sealed := archived.time("sealed_until")
	switch {
	case !sealed.IsZero():
		if r.time("sealed_until").After(sealed) {
			r["sealed_until"] = archived["sealed_until"]
		}
		return byFields
	case a.expired[r.text("id")]:
		if !r.isTrue("active") {
			r["active"], r["version"] = archived["active"], archived["version"]
		}
		return byFields
	}
	return asWritten
}

// issuedBy allows that the deactivation of an expired guest revokes what they have issued, and that
// credentials are deleted long after they have expired.
func (a adjustments) issuedBy(field string) rule {
	return func(r row) treatment {
		expiry := r.time("expires_at")
		if a.expired[r.text(field)] || !expiry.IsZero() && expiry.Before(a.forgotten) {
			return ignored
		}
		return asWritten
	}
}

// factor allows that the secret of an authenticator app is encrypted again, with this installation's key.
func factor(r row) treatment {
	if r.text("kind") != "app" || r.text("secret") == "" {
		return asWritten
	}
	r.set("secret", "encrypted")
	return byFields
}

// note allows that the workspace's owner gets the note of a deleted person, who stays its author.
func (a adjustments) note(r row) treatment {
	deleted, isOrphan := a.orphans[r.text("id")]
	if !isOrphan {
		return asWritten
	}
	if r.text("owner_id") == deleted {
		r.set("owner_id", a.owner)
	}
	if r.text("created_by") == "" {
		r.set("created_by", deleted)
	}
	return byFields
}

// grant allows that the shares of a deleted person end, and the owner's share of a note that they get.
func (a adjustments) grant(r row) treatment {
	to := r.text("principal_id")
	_, isOrphan := a.orphans[r.text("note_id")]
	if !r.isTrue("is_group") && a.people[to] == nil || isOrphan && to == a.owner {
		return ignored
	}
	return asWritten
}

// notification allows new reminders of tasks, and that the owner hears of the notes of a deleted person.
func (a adjustments) notification(r row) treatment {
	_, isOrphan := a.orphans[r.text("note_id")]
	isHandOver := isOrphan && r.text("person_id") == a.owner
	if (r.text("due") != "" || isHandOver) && !r.time("created_at").Before(a.written) {
		return ignored
	}
	return asWritten
}

// auditLog is the table that every restore adds to.
const auditLog = "audit_entries"

// auditKept is the shortest retention of the audit log that can be set.
const auditKept = 30 * 24 * time.Hour

// auditEntry allows new entries, such as that of the restore, and that old ones are deleted.
func (a adjustments) auditEntry(r row) treatment {
	if a.logged[r.id()] {
		return asWritten
	}
	return ignored
}

func adjustmentsOf(from *archive.Reader, now time.Time) (adjustments, error) {
	a := adjustments{
		written: from.Manifest.CreatedAt, forgotten: now.Add(-transfer.KeepExpired),
		people: map[string]row{}, expired: map[string]bool{}, orphans: map[string]string{},
		logged: map[uuid.UUID]bool{},
	}
	_, err := digestOfTable(from, "people", func(r row) treatment {
		id, until := r.text("id"), r.time("guest_until")
		a.people[id] = r
		a.expired[id] = r.isTrue("active") && !until.IsZero() && !until.After(now)
		if r.text("role") == "owner" {
			a.owner = id
		}
		return ignored
	})
	if err != nil {
		return a, err
	}
	_, err = digestOfTable(from, "notes", func(r row) treatment {
		if owner := r.text("owner_id"); a.people[owner] == nil {
			a.orphans[r.text("id")] = owner
		}
		return ignored
	})
	if err != nil {
		return a, err
	}
	const margin = 24 * time.Hour // for the time that the comparison takes, and for clocks that differ
	_, err = digestOfTable(from, auditLog, func(r row) treatment {
		if r.time("at").After(now.Add(margin - auditKept)) {
			a.logged[r.id()] = true
		}
		return ignored
	})
	return a, err
}

// applyToArchive returns the archive's manifest, with the counts and hashes that the rules leave.
func (a adjustments) applyToArchive(from *archive.Reader) (archive.Manifest, error) {
	m := from.Manifest
	m.Counts, m.Entries = maps.Clone(m.Counts), slices.Clone(m.Entries)
	for table, allow := range a.rules() {
		d, err := digestOfTable(from, table, allow)
		if err != nil {
			return m, err
		}
		d.replace(table, &m)
	}
	return m, nil
}

// errPastTables ends a dump before its files and pages.
var errPastTables = errors.New("all tables were read")

// applyToService reads a service's tables again, and puts the counts and hashes that the rules leave into m.
func (a adjustments) applyToService(ctx context.Context, from service, workspace string, m *archive.Manifest) error {
	ctx, cancel := context.WithCancel(ctx) // ends the stream
	defer cancel()
	dump, err := from.archives.Dump(ctx, workspace)
	if err != nil {
		return err
	}
	err = transfer.Each(dump, func(entry string, content io.Reader) error {
		name, isTable := strings.CutPrefix(entry, "data/")
		if !isTable {
			return errPastTables
		}
		table := strings.TrimSuffix(name, ".jsonl")
		allow, isAdjusted := a.rules()[table]
		if !isAdjusted {
			return nil
		}
		d, err := digestOf(content, allow)
		d.replace(table, m)
		return err
	})
	if errors.Is(err, errPastTables) {
		return nil
	}
	return err
}

// digest is the number and the hash of the rows that a rule leaves.
type digest struct {
	rows int64
	hash string
}

// replace changes nothing in a manifest without the table.
func (d digest) replace(table string, m *archive.Manifest) {
	at := slices.IndexFunc(m.Entries, func(e archive.Entry) bool { return e.Name == transfer.TableEntry(table) })
	if at >= 0 {
		m.Counts[table], m.Entries[at].SHA256 = d.rows, d.hash
	}
}

func digestOfTable(from *archive.Reader, table string, allow rule) (digest, error) {
	entries := from.Below(transfer.TableEntry(table))
	if len(entries) == 0 {
		return digest{}, nil
	}
	content, to := io.Pipe()
	defer func() { _ = content.Close() }() // ends the goroutine
	go func() { to.CloseWithError(from.Read(entries[0], to)) }()
	d, err := digestOf(content, allow)
	if err != nil {
		return d, fmt.Errorf("read the archive's %s: %w", table, err)
	}
	return d, nil
}

func digestOf(content io.Reader, allow rule) (d digest, err error) {
	const maxLine = 64 << 20 // as in the services
	sum := sha256.New()
	lines := bufio.NewScanner(content)
	lines.Buffer(nil, maxLine)
	for lines.Scan() {
		line, r := lines.Bytes(), row{}
		if err := json.Unmarshal(line, &r); err != nil {
			return d, errors.Join(lines.Err(), err)
		}
		switch allow(r) {
		case ignored:
			continue
		case byFields:
			line, _ = json.Marshal(r) // its values were JSON
		case asWritten:
		}
		d.rows++
		sum.Write(line)
	}
	d.hash = hex.EncodeToString(sum.Sum(nil))
	return d, lines.Err()
}

// row is a line of a table. A field that is missing, null or of another type has the zero value.
type row map[string]json.RawMessage

func (r row) text(field string) (value string) {
	_ = json.Unmarshal(r[field], &value)
	return value
}

func (r row) time(field string) (value time.Time) {
	_ = json.Unmarshal(r[field], &value)
	return value
}

func (r row) id() (value uuid.UUID) {
	_ = json.Unmarshal(r["id"], &value)
	return value
}

func (r row) isTrue(field string) bool { return string(r[field]) == "true" }

func (r row) set(field, value string) { r[field], _ = json.Marshal(value) }
