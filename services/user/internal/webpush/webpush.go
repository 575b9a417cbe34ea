// Package webpush tells people's browsers of new notifications through the push services of the
// browsers' makers (RFC 8030, 8291 and 8292). Imports webpush-go, OpenTelemetry, internal packages and
// the packages push and workspace.
package webpush

import (
	"context"
	"crypto/ecdh"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"path"
	"strings"
	"time"

	library "github.com/SherClockHolmes/webpush-go"
	"go.opentelemetry.io/otel/metric"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/push"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

const (
	// keepFor is how long a notification is news. Afterwards an e-mail tells of it, and the push service
	// forgets it, too.
	keepFor = 10 * time.Minute
	// AtOnce limits how many notifications are sent at the same time.
	AtOnce = 16
	// sendWithin limits one request.
	sendWithin = 10 * time.Second
	// maxAnswer is how much of an answer is read to use the connection again, in bytes.
	maxAnswer = 4 << 10
	// recordSize is the size to which each message is padded, in bytes. Mozilla's bridge to Android takes
	// 4,096 bytes of base64.
	recordSize = 2048
	// maxText characters fit into a record, also if JSON writes each with six bytes.
	maxText = 300
)

// Notes returns what a notification is about. It returns errs.NotFound if the person has read it, or does
// not see the note any more. The sender asks before it pushes, so that such a person gets nothing more.
type Notes interface {
	Unread(ctx context.Context, n push.Notification) (push.Content, error)
}

// Config says whom the sender calls and who it is.
type Config struct {
	Devices push.Devices
	// Contact is an https or e-mail address at which the push services reach whoever runs this
	// installation.
	Contact string
}

// Sender tells browsers.
type Sender struct {
	cfg    Config
	notes  Notes
	client *http.Client
	log    *slog.Logger
	sent   metric.Int64Counter
}

// NewSender returns a sender.
func NewSender(cfg Config, notes Notes, tel *telemetry.Telemetry) *Sender {
	s := &Sender{cfg: cfg, notes: notes, log: tel.Log.With(telemetry.Component("push"))}
	// A redirection could lead to an address that is not allowed.
	s.client = &http.Client{Timeout: sendWithin, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	s.sent, _ = tel.Meters.Meter(telemetry.Scope).Int64Counter("noteworks.push.sent", metric.WithDescription("Messages accepted by the push services of browsers."))
	s.sent.Add(context.Background(), 0) // so that the metric exists before the first message
	return s
}

// Tell runs the job: it tells all browsers of a person. After a failure, all are told again later: a
// browser shows a notification with the same id once.
func (s *Sender) Tell(ctx context.Context, in tenant.ID, n push.Notification) error {
	n.Workspace = in
	switch err := s.tellAll(ctx, n); {
	case err != nil && s.cfg.Devices.DB.Now().Sub(n.CreatedAt) < keepFor:
		return fmt.Errorf("web push not sent yet: %w", err)
	case err != nil:
		s.log.WarnContext(ctx, "web push dropped", telemetry.WorkspaceID(in), telemetry.Err(err))
	}
	return nil
}

func (s *Sender) tellAll(ctx context.Context, n push.Notification) error {
	if silent, err := workspace.IsSilent(ctx, s.cfg.Devices.DB, n.Workspace); err != nil || silent {
		return err
	}
	about, err := s.notes.Unread(ctx, n)
	if errs.KindOf(err) == errs.KindNotFound {
		return nil
	}
	if err != nil {
		return fmt.Errorf("ask for notification %s: %w", n.ID, err)
	}
	devices, err := s.cfg.Devices.Of(ctx, n.Workspace, n.Person)
	if err != nil {
		return err
	}
	key, err := s.cfg.Devices.Key(ctx)
	if err != nil {
		return err
	}
	for _, d := range devices {
		err = errors.Join(err, s.send(ctx, key, n, d, about.Text(d.Language)))
	}
	return err
}

// message is what the browser's service worker gets.
type message struct {
	ID   string `json:"id"`
	Text string `json:"text"`
}

// send sends a message to a browser. It ends a subscription that does not exist any more.
func (s *Sender) send(ctx context.Context, key *ecdh.PrivateKey, n push.Notification, d push.Device, text string) error {
	if !s.cfg.Devices.Services.Allow(d.Subscription.Endpoint) {
		return nil // the setting has changed
	}
	content, err := json.Marshal(message{ID: n.ID, Text: beginning(text)})
	if err != nil {
		return fmt.Errorf("encode push: %w", err)
	}
	res, err := library.SendNotificationWithContext(ctx, content, &library.Subscription{
		Endpoint: d.Subscription.Endpoint, Keys: library.Keys{P256dh: d.Subscription.P256DH, Auth: d.Subscription.Auth},
	}, &library.Options{
		HTTPClient: s.client, RecordSize: recordSize, Subscriber: s.cfg.Contact, TTL: int(keepFor.Seconds()), Topic: strings.ReplaceAll(n.ID, "-", ""),
		VAPIDPublicKey: base64.RawURLEncoding.EncodeToString(key.PublicKey().Bytes()), VAPIDPrivateKey: base64.RawURLEncoding.EncodeToString(key.Bytes()),
	})
	if err != nil {
		return fmt.Errorf("call a push service: %w", withoutAddress(err))
	}
	defer func() { _ = res.Body.Close() }()
	reason, _ := io.ReadAll(io.LimitReader(res.Body, maxAnswer)) // the status decides
	switch {
	case res.StatusCode < http.StatusMultipleChoices:
		s.sent.Add(ctx, 1)
		return nil
	case res.StatusCode == http.StatusTooManyRequests || res.StatusCode >= http.StatusInternalServerError:
		return fmt.Errorf("a push service answered %s", res.Status)
	case res.StatusCode == http.StatusNotFound || res.StatusCode == http.StatusGone:
		s.log.InfoContext(ctx, "push subscription expired", slog.Int("status", res.StatusCode), telemetry.WorkspaceID(n.Workspace))
		return s.cfg.Devices.Unsubscribe(ctx, n.Workspace, d.Session)
	}
	// The fault may be ours, so the subscription stays.
	s.log.WarnContext(ctx, "a push service refused a message", slog.Int("status", res.StatusCode), slog.String("host", res.Request.URL.Hostname()),
		slog.String("reason", beginning(strings.ReplaceAll(string(reason), path.Base(d.Subscription.Endpoint), "…"))), telemetry.WorkspaceID(n.Workspace))
	return nil
}

// beginning returns at most maxText characters of a text.
func beginning(text string) string {
	if letters := []rune(text); len(letters) > maxText {
		return string(letters[:maxText-1]) + "…"
	}
	return text
}

// withoutAddress returns an error without the subscription's address, which is secret, for the log.
func withoutAddress(err error) error {
	if failure, ok := errors.AsType[*url.Error](err); ok {
		return failure.Err
	}
	return err
}
