package rest

import (
	"context"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/audit"
	"noteworks.dev/services/user/internal/rest/call"
)

// AuditDownloadPath is the path of DownloadAudit, which can take longer than other requests.
const AuditDownloadPath = "/api/v1/audit/download"

// DownloadAudit sends the audit log as a file.
func (a *API) DownloadAudit(ctx context.Context, request userrest.DownloadAuditRequestObject) (userrest.DownloadAuditResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	p, format := request.Params, userrest.Csv
	if p.Format != nil {
		format = *p.Format
	}
	if !format.Valid() {
		return nil, errs.Invalid("invalid-format", "format should be csv or jsonl.").WithField("format")
	}
	q, err := auditQuery(p.From, p.To, p.Person, p.Action)
	if err != nil {
		return nil, err
	}
	next, err := a.Audit.Download(ctx, call.Actor(ctx), q, string(format))
	if err != nil {
		return nil, err
	}
	first, err := next() // while an error can still be answered
	if err != nil {
		return nil, err
	}
	return auditFile{ctx, format, first, next}, nil
}

// auditFile is a response that is written while the entries are read.
type auditFile struct {
	ctx    context.Context
	format userrest.DownloadAuditParamsFormat
	first  []audit.Entry
	next   func() ([]audit.Entry, error)
}

// VisitDownloadAuditResponse implements userrest's interface. After a failure it breaks the
// connection, because a part of the file must not look complete.
func (f auditFile) VisitDownloadAuditResponse(w http.ResponseWriter) error {
	kind, write := "text/csv; charset=utf-8", csvWriter(w)
	if f.format == userrest.Jsonl {
		kind, write = "application/jsonl", jsonWriter(w)
	}
	w.Header().Set("Content-Type", kind)
	w.Header().Set("Content-Disposition", fmt.Sprintf(`attachment; filename="audit.%s"`, f.format))
	w.Header().Set("Cache-Control", "no-store")
	entries, err := f.first, error(nil)
	for err == nil {
		if err = write(entries); err != nil || len(entries) == 0 {
			break
		}
		if err = http.NewResponseController(w).Flush(); err == nil { // otherwise the whole file would be buffered
			entries, err = f.next()
		}
	}
	if err != nil {
		telemetry.LogFrom(f.ctx).WarnContext(f.ctx, "download of the audit log broken off", telemetry.Err(err))
		panic(http.ErrAbortHandler)
	}
	return nil
}

// jsonWriter writes an entry in each line.
func jsonWriter(w io.Writer) func([]audit.Entry) error {
	lines := json.NewEncoder(w)
	lines.SetEscapeHTML(false)
	return func(entries []audit.Entry) error {
		for _, e := range entries {
			if err := lines.Encode(e); err != nil {
				return err
			}
		}
		return nil
	}
}

// csvWriter writes a line with the names of the columns first.
func csvWriter(w io.Writer) func([]audit.Entry) error {
	table := csv.NewWriter(w)
	_ = table.Write([]string{ // Flush reports its error
		"id", "at", "action", "actorId", "actorName", "sessionId", "objectKind", "objectId", "objectName", "details", "address", "agent", "traceId",
	})
	return func(entries []audit.Entry) error {
		for _, e := range entries {
			details, err := json.Marshal(e.Details)
			if err != nil {
				return err
			}
			row := []string{
				e.ID, stamp(e.At), string(e.Action), string(e.ActorID), e.ActorName, e.SessionID, string(e.ObjectKind), e.ObjectID, e.ObjectName,
				string(details), e.Address, e.Agent, e.TraceID,
			}
			for i := range row {
				row[i] = harmless(row[i])
			}
			_ = table.Write(row) // Flush reports its error
		}
		table.Flush()
		return table.Error()
	}
}

// harmless returns a cell that no spreadsheet runs as a formula.
func harmless(cell string) string {
	if strings.IndexAny(cell, "=+-@\t\r\n＝＋－＠") == 0 {
		return "'" + cell
	}
	return cell
}
