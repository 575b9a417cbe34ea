// Package smtp sends the messages that wait in the queue through an SMTP server. Imports go-mail, oauth2,
// OpenTelemetry, internal packages and package mail.
package smtp

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	gomail "github.com/wneessen/go-mail"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/user/internal/mail"
)

// sendWithin limits one attempt to send a message, and tryWithin one for which a request waits.
const sendWithin, tryWithin = 15 * time.Second, 6 * time.Second

// Config contains the settings for e-mail. Without Host, none is sent.
type Config struct {
	// The mail server for invitations, forgotten passwords and unread notifications; without it, no e-mail is
	// sent. Mail is in its recipient's [language](../use/account.md#language). Single binary: yes.
	Host string `env:"SMTP_HOST" should:"the name of an SMTP server"`
	Port int    `env:"SMTP_PORT" envDefault:"587" should:"a port, such as 587"`
	// The credentials for the mail server: both or neither. Single binary: yes.
	User     string        `env:"SMTP_USER"`
	Password config.Secret `env:"SMTP_PASSWORD"`
	// The sender's address. Default: required with `SMTP_HOST`. Single binary: yes.
	From string `env:"SMTP_FROM" should:"an e-mail address such as noteworks@example.org"`
	// `starttls`, `implicit` (usually port 465), or `none` without a user. See [mail
	// servers](../administer/providers.md#mail). Single binary: yes.
	TLS string `env:"SMTP_TLS" envDefault:"starttls" should:"starttls, implicit or none"`
	// Sign in by OAuth (XOAUTH2, with client credentials); `SMTP_PASSWORD` is then the client's secret. Single
	// binary: yes.
	TokenURL string `env:"SMTP_OAUTH_TOKEN_URL"`
	ClientID string `env:"SMTP_OAUTH_CLIENT_ID"`
	// The scope of that token. Single binary: yes.
	Scope string `env:"SMTP_OAUTH_SCOPE" envDefault:"https://outlook.office365.com/.default"`
}

// Validate implements config.Load's check.
func (c *Config) Validate() error {
	if c.Host == "" {
		return nil
	}
	var check config.Check
	check.FailIf(c.Port < 1 || c.Port > 65535, "SMTP_PORT", "is no port", "a port, such as 587")
	check.FailIf(gomail.NewMsg().From(c.From) != nil, "SMTP_FROM", "is no e-mail address", "one such as noteworks@example.org, with SMTP_HOST")
	check.FailIf((c.User == "") != (c.Password == ""), "SMTP_PASSWORD", "and SMTP_USER do not go together", "given with the other, or not at all")
	check.FailIf(c.User != "" && c.TLS == "none", "SMTP_TLS", "is none, so the password of SMTP_USER cannot be sent", "starttls or implicit; or none without a user")
	if c.TokenURL != "" {
		hasTLS := strings.HasPrefix(c.TokenURL, "https://")
		check.FailIf(!hasTLS, "SMTP_OAUTH_TOKEN_URL", "has no TLS", "an https:// URL")
		check.FailIf(c.ClientID == "", "SMTP_OAUTH_CLIENT_ID", "is missing", "given with SMTP_OAUTH_TOKEN_URL")
		check.FailIf(c.User == "", "SMTP_USER", "is missing", "the mailbox's address, with SMTP_OAUTH_TOKEN_URL")
	}
	_, known := security()[c.TLS]
	check.FailIf(!known, "SMTP_TLS", "is not a valid value", "starttls, implicit or none")
	return check.Err()
}

// security returns go-mail's options for the values of SMTP_TLS.
func security() map[string]gomail.Option {
	return map[string]gomail.Option{
		"starttls": gomail.WithTLSPolicy(gomail.TLSMandatory), "implicit": gomail.WithSSL(), "none": gomail.WithTLSPolicy(gomail.NoTLS),
	}
}

// send sends m. The message's id is always the same, so that mail servers can recognise one that is
// sent again.
func (c *Config) send(ctx context.Context, m mail.Message, more ...gomail.Option) error {
	msg := gomail.NewMsg(gomail.WithNoDefaultUserAgent())
	if err := msg.From(c.From); err != nil {
		return fmt.Errorf("sender: %w", err)
	}
	if err := msg.To(string(m.To.ASCII())); err != nil {
		return fmt.Errorf("recipient: %w", err)
	}
	msg.Subject(m.Subject)
	sender := msg.GetFrom()[0].Address
	domain := sender[strings.LastIndexByte(sender, '@')+1:] // strict servers want a real one, also in the greeting
	msg.SetMessageIDWithValue(m.ID + "@" + domain)
	msg.SetGenHeader("Auto-Submitted", "auto-generated")
	if m.Unsubscribe != "" {
		msg.SetGenHeader(gomail.HeaderListUnsubscribe, "<"+m.Unsubscribe+">")
	}
	msg.SetDateWithValue(m.CreatedAt)
	msg.SetBodyString(gomail.TypeTextPlain, m.Text)
	options := append([]gomail.Option{gomail.WithPort(c.Port), gomail.WithTimeout(sendWithin), gomail.WithHELO(domain), security()[c.TLS]}, more...)
	if c.User == "" {
		return c.dialAndSend(ctx, msg, options...)
	}
	if c.TokenURL != "" {
		token, err := c.token(ctx)
		if err != nil {
			return err
		}
		options = append(options, gomail.WithUsername(c.User), gomail.WithPassword(token))
		return c.dialAndSend(ctx, msg, append(options, gomail.WithSMTPAuth(gomail.SMTPAuthXOAUTH2))...)
	}
	// Many servers offer other ways that they cannot do, so the plain ones come first. They are inside TLS.
	options = append(options, gomail.WithUsername(c.User), gomail.WithPassword(c.Password.Reveal()))
	err := c.dialAndSend(ctx, msg, append(options, gomail.WithSMTPAuth(gomail.SMTPAuthPlain))...)
	if errors.Is(err, gomail.ErrPlainAuthNotSupported) {
		err = c.dialAndSend(ctx, msg, append(options, gomail.WithSMTPAuth(gomail.SMTPAuthLogin))...)
	}
	if errors.Is(err, gomail.ErrLoginAuthNotSupported) {
		err = c.dialAndSend(ctx, msg, append(options, gomail.WithSMTPAuth(gomail.SMTPAuthAutoDiscover))...)
	}
	return err
}

func (c *Config) dialAndSend(ctx context.Context, msg *gomail.Msg, options ...gomail.Option) error {
	client, err := gomail.NewClient(c.Host, options...)
	if err != nil {
		return fmt.Errorf("SMTP client: %w", err)
	}
	return client.DialAndSendWithContext(ctx, msg)
}
