package smtp

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	gomail "github.com/wneessen/go-mail"
	"go.opentelemetry.io/otel/metric"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// keepFor is how long a message that cannot be sent is kept.
const keepFor = 24 * time.Hour

// Unread returns how many notifications a person has not read, about notes that they see, and what the
// latest are about, where the workspace allows to send that.
type Unread func(ctx context.Context, in tenant.ID, who person.ID) (int, []string, error)

// Sender sends stored messages.
type Sender struct {
	cfg     Config
	db      *postgres.DB
	unread  Unread
	log     *slog.Logger
	sent    metric.Int64Counter
	dropped metric.Int64Counter
}

// NewSender returns a sender. Without unread, every reminder is sent.
func NewSender(cfg Config, db *postgres.DB, unread Unread, tel *telemetry.Telemetry) *Sender {
	s := &Sender{cfg: cfg, db: db, unread: unread, log: tel.Log.With(telemetry.Component("mail"))}
	meter := tel.Meters.Meter(telemetry.Scope)
	s.sent, _ = meter.Int64Counter("noteworks.mail.sent", metric.WithDescription("E-mails accepted by the SMTP server."))
	s.dropped, _ = meter.Int64Counter("noteworks.mail.dropped", metric.WithDescription("E-mails dropped because they could not be sent."))
	s.sent.Add(context.Background(), 0) // so that the metrics exist before the first message
	s.dropped.Add(context.Background(), 0)
	return s
}

// Send runs the job. It gives a message up after a day, or when the server refuses the recipient. While
// the workspace is suspended, a message waits, and a reminder is dropped.
func (s *Sender) Send(ctx context.Context, in tenant.ID, j mail.Send) error {
	m, found, err := mail.Find(ctx, s.db, in, j.Mail)
	if !found {
		return err
	}
	silent, unknown := workspace.IsSilent(ctx, s.db, in)
	switch {
	case unknown != nil:
		return unknown
	case silent && m.Reminds == "" && s.db.Now().Sub(m.CreatedAt) < keepFor:
		return job.Postpone(time.Minute)
	case !silent && err == nil && m.To != "":
		err = s.deliver(ctx, in, m)
	}
	outcome := mail.Sent
	if silent || err != nil {
		outcome = mail.Failed
	}
	if err != nil {
		if s.db.Now().Sub(m.CreatedAt) < keepFor && !rejected(err) {
			return fmt.Errorf("e-mail not sent yet: %w", plain(err))
		}
		s.dropped.Add(ctx, 1)
		s.log.WarnContext(ctx, "e-mail dropped", slog.String("mail_id", m.ID), telemetry.WorkspaceID(in), telemetry.Err(plain(err)))
	}
	ctx = context.WithoutCancel(ctx) // otherwise it would be sent twice
	if err := mail.Finish(ctx, s.db, in, m, outcome); err != nil {
		return fmt.Errorf("forget sent e-mail: %w", err)
	}
	return nil
}

// deliver sends m, unless its invitation has ended or its notifications have been read meanwhile.
func (s *Sender) deliver(ctx context.Context, in tenant.ID, m mail.Message) error {
	if obsolete, err := mail.IsObsolete(ctx, s.db, in, m); err != nil || obsolete {
		return err
	}
	if m.Reminds != "" && s.unread != nil {
		left, quotes, err := s.unread(ctx, in, m.Reminds)
		if err != nil {
			return err
		}
		if left == 0 {
			s.log.InfoContext(ctx, "reminder not needed any more", slog.String("mail_id", m.ID))
			return nil
		}
		m = m.Quoting(quotes)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), sendWithin) // a message that is half sent is finished
	defer cancel()
	err := s.cfg.send(ctx, m)
	if err == nil {
		s.sent.Add(ctx, 1)
	}
	return err
}

// Try sends a message at once, for the owner's test. change is empty if the server has accepted it.
func (s *Sender) Try(ctx context.Context, m mail.Message) (said, change string) {
	ctx, cancel := context.WithTimeout(ctx, tryWithin)
	defer cancel()
	m.CreatedAt = s.db.Now()
	if err := s.cfg.send(ctx, m, gomail.WithTimeout(tryWithin)); err != nil {
		return s.cfg.explain(err)
	}
	return "The server has accepted the message.", ""
}
