package webhook

import (
	"bytes"
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"io"
	"net/http"
	"os"
	"strconv"
	"time"

	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/internal/outbound"
	"noteworks.dev/services/internal/retry"
	"noteworks.dev/services/note/internal/cause"
	"noteworks.dev/services/note/internal/postgres"
	"noteworks.dev/services/telemetry"
)

// outcome is how an attempt ended. It has nothing else of the answer, which may be that of an internal server.
type outcome struct {
	status int
	// failure is empty, "status", "private-address", "certificate", "timeout" or "unreachable".
	failure string
	// retryAfter is the pause that the receiver asks for; not positive without one.
	retryAfter time.Duration
}

// startSpan continues the trace of the first delivery, and links to the others that it sums up.
func (s Sender) startSpan(ctx context.Context, d *due, others []due) (context.Context, trace.Span) {
	var linked []string
	for i := range others {
		linked = append(linked, others[i].traceparent)
	}
	tags := trace.WithAttributes(
		telemetry.WorkspaceTag.String(string(d.Data.WorkspaceID)), telemetry.NoteTag.String(string(d.Data.NoteID)),
		semconv.HTTPRequestMethodPost, semconv.HTTPRequestResendCount(d.attempts))
	return s.Tracer.Start(cause.Continue(ctx, d.traceparent), "POST webhook", //nolint:spancheck // the caller ends it
		trace.WithSpanKind(trace.SpanKindClient), tags, cause.Links(linked))
}

// post makes one attempt. Its span names only the host, because the rest of an address is often a secret.
func (s Sender) post(ctx context.Context, d *due, others []due) (got outcome) {
	ctx, span := s.startSpan(ctx, d, others)
	defer func() {
		if got.failure != "" {
			span.SetStatus(codes.Error, got.failure)
			span.SetAttributes(semconv.ErrorTypeKey.String(got.failure))
		}
		span.End()
	}()

	d.Timestamp, d.Data.URL = d.Timestamp.UTC(), cmp.Or(s.PublicURL, d.origin)+"/n/"+string(d.Data.NoteID)
	body := []byte(postgres.JSON(bodyFor(d.format)(d.message)))
	to, _, err := s.decrypt(d.hook, d.target)
	if err != nil {
		s.Log.WarnContext(ctx, "a webhook cannot be decrypted; WEBHOOKS_SECRET lacks its key", telemetry.WorkspaceID(d.Data.WorkspaceID))
		return outcome{failure: failureOf(err)}
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, to.url, bytes.NewReader(body))
	if err != nil {
		return outcome{failure: failureOf(err)}
	}
	span.SetAttributes(semconv.ServerAddress(r.URL.Hostname()))
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("User-Agent", "Noteworks")
	sign(r.Header, to.secret, d.id, s.DB.Now().Unix(), body)
	propagation.TraceContext{}.Inject(ctx, propagation.HeaderCarrier(r.Header))
	res, err := s.Client.Do(r)
	if err != nil {
		return outcome{failure: failureOf(err)}
	}
	defer func() { _ = res.Body.Close() }()
	_, _ = io.CopyN(io.Discard, res.Body, 4<<10) // to use the connection again
	span.SetAttributes(semconv.HTTPResponseStatusCode(res.StatusCode))
	if res.StatusCode/100 != 2 {
		return outcome{res.StatusCode, "status", retry.After(res.Header, s.DB.Now())}
	}
	return outcome{status: res.StatusCode}
}

// sign adds the headers of https://www.standardwebhooks.com.
func sign(h http.Header, secret []byte, id string, now int64, body []byte) {
	timestamp := strconv.FormatInt(now, 10)
	mac := hmac.New(sha256.New, secret)
	mac.Write([]byte(id + "." + timestamp + "."))
	mac.Write(body)
	h.Set("Webhook-Id", id)
	h.Set("Webhook-Timestamp", timestamp)
	h.Set("Webhook-Signature", "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)))
}

func failureOf(err error) string {
	switch _, untrusted := errors.AsType[*tls.CertificateVerificationError](err); {
	case errors.Is(err, outbound.ErrPrivate):
		return "private-address"
	case untrusted:
		return "certificate"
	case os.IsTimeout(err):
		return "timeout"
	}
	return "unreachable"
}
