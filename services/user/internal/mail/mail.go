// Package mail writes the messages that people get by e-mail: short plain text in English or German
// with a secret link. A message is saved, encrypted, in the transaction of its cause, and a job
// sends it later.
package mail

import (
	"fmt"
	"strings"
	"time"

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

// Language is the language of a message. Others than German are English.
type Language string

// German is the language code of German.
const German Language = "de"

// Post says how to write to people. The zero Post means that no e-mail is sent.
type Post struct {
	Language Language
	// Origin is the workspace's address for links, such as https://notes.example.org.
	Origin string
}

// message returns nil if no e-mail is sent.
func (p Post) message(to person.Email, subject, text string) *Message {
	if p.Origin == "" {
		return nil
	}
	return &Message{To: to, Subject: subject, Text: text}
}

// Invitation returns the message for a person whom by invites.
func (p Post) Invitation(to person.Email, by person.Name, code onetime.Code) *Message {
	link := p.Origin + "/sign-up#invitation=" + string(code)
	if p.Language == German {
		return p.message(to, "Einladung zu Noteworks", fmt.Sprintf(
			"%s lädt dich ein, gemeinsam Notizen zu schreiben. Mit diesem Link kannst du innerhalb von sieben Tagen ein Konto anlegen:\n\n%s\n", by, link))
	}
	return p.message(to, "Invitation to Noteworks", fmt.Sprintf(
		"%s invites you to write notes together. With this link, you can create an account within seven days:\n\n%s\n", by, link))
}

// ResetPath returns the link for a new password, without the workspace's address.
func ResetPath(who person.ID, code onetime.Code) string {
	return "/reset-password#reset=" + string(who) + "." + string(code)
}

// Reset returns the message for a person who forgot the password.
func (p Post) Reset(to person.Person, code onetime.Code) *Message {
	link := p.Origin + ResetPath(to.ID, code)
	if p.Language == German {
		return p.message(to.Email, "Neues Passwort für Noteworks", fmt.Sprintf(
			"Mit diesem Link kannst du innerhalb von 24 Stunden ein neues Passwort wählen:\n\n%s\n\nWenn du das nicht wolltest, musst du nichts tun.\n", link))
	}
	return p.message(to.Email, "New password for Noteworks", fmt.Sprintf(
		"With this link, you can choose a new password within 24 hours:\n\n%s\n\nIf you did not ask for this, you need not do anything.\n", link))
}

// NewAddress returns the message for an address that somebody wants for their account.
func (p Post) NewAddress(to person.Email, code onetime.Code) *Message {
	link := p.Origin + "/settings#email=" + string(code)
	if p.Language == German {
		return p.message(to, "Deine neue Adresse in Noteworks", fmt.Sprintf(
			"Öffne diesen Link innerhalb von 24 Stunden, um dich künftig mit dieser Adresse anzumelden:\n\n%s\n\nWenn du das nicht wolltest, musst du nichts tun.\n", link))
	}
	return p.message(to, "Your new address in Noteworks", fmt.Sprintf(
		"Open this link within 24 hours to sign in with this address from then on:\n\n%s\n\nIf you did not ask for this, you need not do anything.\n", link))
}

// AddressChanged returns the message for the address that an account had before.
func (p Post) AddressChanged(to person.Email) *Message {
	if p.Language == German {
		return p.message(to, "Deine Adresse in Noteworks wurde geändert", "Dein Konto bei "+p.Origin+" hat jetzt eine andere Adresse. Wenn du das nicht warst, sag sofort denen Bescheid, die den Arbeitsbereich verwalten.\n")
	}
	return p.message(to, "Your address in Noteworks has changed", "Your account at "+p.Origin+" has another address now. If that was not you, tell the workspace's owner at once.\n")
}

// Test returns the text of the owner's test.
func (p Post) Test() (subject, text string) {
	if p.Language == German {
		return "Test von Noteworks", "Die E-Mails von " + p.Origin + " kommen an.\n"
	}
	return "Test from Noteworks", "The e-mails of " + p.Origin + " arrive.\n"
}

// Settings returns the address at which a person switches e-mails off.
func (p Post) Settings() string { return p.Origin + "/settings/account/notifications" }

// Unread returns the text for a person who has n notifications that they have not read.
func (p Post) Unread(n int) (subject, text string) {
	inbox, settings := p.Origin+"/inbox", p.Settings()
	if p.Language == German {
		subject = "Eine ungelesene Benachrichtigung"
		if n > 1 {
			subject = fmt.Sprintf("%d ungelesene Benachrichtigungen", n)
		}
		return subject + " in Noteworks", fmt.Sprintf(
			"Jemand hat dich erwähnt, dir geantwortet oder eine Notiz mit dir geteilt:\n\n%s\n\nIn den Einstellungen kannst du diese E-Mails abbestellen:\n%s\n", inbox, settings)
	}
	subject = "One unread notification"
	if n > 1 {
		subject = fmt.Sprintf("%d unread notifications", n)
	}
	return subject + " in Noteworks", fmt.Sprintf(
		"Somebody mentioned you, answered you or shared a note with you:\n\n%s\n\nYou can stop these e-mails in the settings:\n%s\n", inbox, settings)
}

// TasksDue returns the text for a person whose tasks in n notes are due today.
func (p Post) TasksDue(n int) (subject, text string) {
	subject, notes, many := "Tasks due today in Noteworks", "one note", "%d notes"
	text = "Your tasks in %s are due today:\n\n%s\n\nYou can stop these e-mails in the settings:\n%s\n"
	if p.Language == German {
		subject, notes, many = "Heute fällige Aufgaben in Noteworks", "einer Notiz", "%d Notizen"
		text = "Deine Aufgaben in %s sind heute fällig:\n\n%s\n\n" +
			"In den Einstellungen kannst du diese E-Mails abbestellen:\n%s\n"
	}
	if n > 1 {
		notes = fmt.Sprintf(many, n)
	}
	return subject, fmt.Sprintf(text, notes, p.Origin+"/tasks", p.Settings())
}

// Changed returns the wording for a person whose followed notes have changed. If that is one notification,
// with this id, the link shows its changes.
func Changed(id string) Wording {
	return func(p Post, n int) (subject, text string) {
		link := p.Origin + "/inbox"
		if n == 1 {
			link += "/" + id
		}
		subject = "Changes in Noteworks"
		text = "Notes that you follow have changed:\n\n%s\n\nYou can stop these e-mails in the settings:\n%s\n"
		if p.Language == German {
			subject = "Änderungen in Noteworks"
			text = "Notizen, denen du folgst, wurden geändert:\n\n%s\n\n" +
				"In den Einstellungen kannst du diese E-Mails abbestellen:\n%s\n"
		}
		return subject, fmt.Sprintf(text, link, p.Settings())
	}
}
