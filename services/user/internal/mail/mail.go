// Package mail writes the messages that people get by e-mail: short plain text with a secret link.
// A message is saved, encrypted, in the transaction of its cause, and a job sends it later.
package mail

import (
	"cmp"
	"strings"
	"time"

	"noteworks.dev/services/user/internal/i18n"
	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/person"
)

// Message is an e-mail. Its JSON is what is stored, encrypted.
type Message struct {
	ID        string    `json:"-"` // a UUID
	CreatedAt time.Time `json:"-"`
	// To is empty for a message to nobody, which is saved like others and never sent. So the time of
	// a request does not tell who has an account.
	To            person.Email
	Subject, Text string
	// Reminds is a person who has not read notifications, if the message is about these. It is sent only
	// while that is so.
	Reminds person.ID `json:",omitempty"`
	// Unsubscribe is the page on which such messages are turned off, if they can be.
	Unsubscribe string `json:",omitempty"`
	// Invitation is the id of the invitation that the message carries, if any. It is sent only while that is open.
	Invitation string `json:",omitempty"`
}

// Quoting returns the message with a line for each text before its own.
func (m Message) Quoting(texts []string) Message {
	var lines strings.Builder
	for _, text := range texts {
		lines.WriteString("- " + text + "\n")
	}
	if len(texts) > 0 {
		m.Text = lines.String() + "\n" + m.Text
	}
	return m
}

// Post says how to write to people. The zero Post means that no e-mail is sent.
type Post struct {
	Language i18n.Language
	// Origin is the workspace's address for links, such as https://notes.example.org.
	Origin string
	// Workspace is its title.
	Workspace string
}

// Sends reports whether e-mail is sent.
func (p Post) Sends() bool { return p.Origin != "" }

// For returns the Post in the language that a person chose, if they did.
func (p Post) For(who person.Person) Post {
	p.Language = cmp.Or(who.Language, p.Language)
	return p
}

func (p Post) texts(name string, v i18n.Values) (subject, text string) {
	v.Workspace = p.Workspace
	return p.Language.Text("mail."+name+".subject", v), p.Language.Text("mail."+name+".text", v) + "\n"
}

// message returns nil if no e-mail is sent.
func (p Post) message(to person.Email, name string, v i18n.Values) *Message {
	if !p.Sends() {
		return nil
	}
	subject, text := p.texts(name, v)
	return &Message{To: to, Subject: subject, Text: text}
}

// Invitation returns the message for a person whom by invites. Without by, they have requested it.
func (p Post) Invitation(id string, to person.Email, by person.Name, code onetime.Code) *Message {
	name := "invitation"
	if by == "" {
		name = "requested"
	}
	m := p.message(to, name, i18n.Values{Name: string(by), Link: p.Origin + "/sign-up#invitation=" + string(code)})
	if m != nil {
		m.Invitation = id
	}
	return m
}

// ResetPath returns the link for a new password, without the workspace's address.
func ResetPath(who person.ID, code onetime.Code) string {
	return "/reset-password#reset=" + string(who) + "." + string(code)
}

// Reset returns the message for a person who forgot the password.
func (p Post) Reset(to person.Person, code onetime.Code) *Message {
	return p.For(to).message(to.Email, "reset", i18n.Values{Link: p.Origin + ResetPath(to.ID, code)})
}

// NewAddress returns the message for an address that somebody wants for their account.
func (p Post) NewAddress(to person.Email, code onetime.Code) *Message {
	return p.message(to, "newAddress", i18n.Values{Link: p.Origin + "/settings#email=" + string(code)})
}

// AddressChanged returns the message for the address that an account had before.
func (p Post) AddressChanged(to person.Email) *Message {
	return p.message(to, "addressChanged", i18n.Values{Link: p.Origin})
}

// Test returns the text of the owner's test.
func (p Post) Test() (subject, text string) {
	return p.texts("test", i18n.Values{Link: p.Origin})
}

// Settings returns the address at which a person switches e-mails off.
func (p Post) Settings() string { return p.Origin + "/settings/account/notifications" }

// reminder returns a text with a link to path, and one to switch such e-mails off.
func (p Post) reminder(name, path string, n int) (subject, text string) {
	subject, text = p.texts(name, i18n.Values{Link: p.Origin + path, Count: n})
	return subject, text + "\n" + p.Language.Text("mail.unsubscribe", i18n.Values{Link: p.Settings()}) + "\n"
}

// Unread returns the text for a person who has n notifications that they have not read.
func (p Post) Unread(n int) (subject, text string) { return p.reminder("unread", "/inbox", n) }

// TasksDue returns the text for a person whose tasks in n notes are due today.
func (p Post) TasksDue(n int) (subject, text string) { return p.reminder("tasksDue", "/tasks", n) }

// Changed returns the wording for a person whose followed notes have changed. If that is one notification,
// with this id, the link shows its changes.
func Changed(id string) Wording {
	return func(p Post, n int) (subject, text string) {
		path := "/inbox"
		if n == 1 {
			path += "/" + id
		}
		return p.reminder("changes", path, n)
	}
}
