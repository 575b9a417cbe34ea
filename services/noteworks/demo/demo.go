// Package demo fills a new workspace with sample notes and a second account. It uses only the public API.
package demo

import (
	"context"
	"crypto/rand"
	"embed"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"text/template"
	"time"

	"github.com/google/uuid"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/noteworks/client"
)

// Account is a way to sign in.
type Account struct {
	Email    string `json:"email"`
	Password string `json:"password"`
}

// ErrNotNew means that the workspace was left as it is.
var ErrNotNew = errors.New("the workspace has more than its owner and the welcome note")

// ErrNoAccess means that the workspace was left as it is, because the owner's account refused the password alone.
var ErrNoAccess = errors.New("the owner's password or way to sign in has changed")

// SampleEmail is the address of the second account.
const SampleEmail = "sam.sample@noteworks.example"

//go:embed notes files
var texts embed.FS

// page is a sample note. Its text is the template notes/<name>.md.
type page struct {
	name, title, parent string
	// role makes it a space in which everybody has that role.
	role string
	// file is attached to it, from the folder files.
	file string
}

// pages returns each note before its children.
func pages() []page {
	return []page{
		{name: "handbook", title: "📘 Handbook", role: "commenter"},
		{name: "first-week", title: "👋 Your first week", parent: "handbook", file: "travel-policy.pdf"},
		{name: "time-off", title: "🌴 Time off", parent: "handbook"},
		{name: "releases", title: "🚀 How we release", parent: "handbook"},
		{name: "product", title: "📦 Product", role: "editor"},
		{name: "roadmap", title: "🧭 Roadmap", parent: "product"},
		{name: "dark-mode", title: "Dark mode", parent: "roadmap"},
		{name: "invoices", title: "Invoices as PDF", parent: "roadmap"},
		{name: "pricing", title: "New pricing page", parent: "roadmap"},
		{name: "checkout", title: "Faster checkout", parent: "roadmap", file: "checkout.svg"},
		{name: "status-page", title: "Status page", parent: "roadmap"},
		{name: "meeting", title: "Weekly meeting", parent: "product"},
	}
}

// Fill writes the samples as the owner of the workspace at url, and returns the second account.
func Fill(ctx context.Context, url string, account Account) (Account, error) {
	owner, err := signIn(ctx, url, "login", account)
	if refused, is := errors.AsType[*client.RefusalError](err); is && refused.Status < http.StatusInternalServerError {
		return Account{}, ErrNoAccess
	}
	if err != nil {
		return Account{}, fmt.Errorf("sign in with the owner's first password: %w", err)
	}
	defer owner.Close()
	if err := requireNew(ctx, owner); err != nil {
		return Account{}, err
	}
	sample := Account{Email: SampleEmail, Password: rand.Text()}
	colleague, err := invite(ctx, url, owner, sample)
	if err != nil {
		return Account{}, fmt.Errorf("create the sample account: %w", err)
	}
	defer colleague.Close()
	s := samples{owner: owner, colleague: colleague, ids: map[string]string{}}
	for _, p := range pages() {
		s.ids[p.name], s.ids[p.file] = uuid.NewString(), uuid.NewString()
	}
	for _, p := range pages() {
		if err := s.write(ctx, p); err != nil {
			return Account{}, fmt.Errorf("write %q: %w", p.title, err)
		}
	}
	if err := s.discuss(ctx); err != nil {
		return Account{}, fmt.Errorf("write the comments: %w", err)
	}
	if err := s.verify(ctx); err != nil {
		return Account{}, fmt.Errorf("verify the handbook: %w", err)
	}
	return sample, nil
}

// requireNew also counts people, because the owner does not see their private notes.
func requireNew(ctx context.Context, owner *person) error {
	for path, most := range map[string]int{"notes?includeArchived=true": 1, "notes?view=trash": 0, "users": 1} {
		var list struct{ Items []any }
		if err := owner.Call(ctx, http.MethodGet, path, nil, &list); err != nil {
			return err
		}
		if len(list.Items) > most {
			return ErrNotNew
		}
	}
	return nil
}

func invite(ctx context.Context, url string, owner *person, sample Account) (*person, error) {
	var invitation struct{ Code string }
	if err := owner.Call(ctx, http.MethodPost, "invitations", object{"email": sample.Email}, &invitation); err != nil {
		return nil, err
	}
	return signIn(ctx, url, "register", object{
		"email": sample.Email, "password": sample.Password, "name": "Sam Sample", "invitation": invitation.Code,
	})
}

// samples has what the texts refer to.
type samples struct {
	owner, colleague *person
	ids              map[string]string // of the notes and files, by their names
}

func (s samples) textOf(name string) (string, error) {
	parsed, err := template.New(name+".md").Funcs(template.FuncMap{
		"owner":     s.owner.mention,
		"colleague": s.colleague.mention,
		"note":      func(name string) string { return "/n/" + s.ids[name] },
		"file":      func(name string) string { return "/files/" + s.ids[name] },
		"inDays":    func(days int) string { return time.Now().AddDate(0, 0, days).Format(time.DateOnly) },
	}).ParseFS(texts, "notes/"+name+".md")
	if err != nil {
		return "", err
	}
	var text strings.Builder
	err = parsed.Execute(&text, nil)
	return text.String(), err
}

func (s samples) write(ctx context.Context, p page) error {
	text, err := s.textOf(p.name)
	if err != nil {
		return err
	}
	note := object{"id": s.ids[p.name], "title": p.title, "body": text}
	if p.parent != "" {
		note["parentId"] = s.ids[p.parent]
	}
	if err := s.owner.Call(ctx, http.MethodPost, "notes", note, nil); err != nil {
		return err
	}
	if err := s.attach(ctx, p); err != nil || p.role == "" {
		return err
	}
	return s.owner.Call(ctx, http.MethodPut, "notes/"+s.ids[p.name]+"/groups/everybody", object{"role": p.role}, nil)
}

func (s samples) attach(ctx context.Context, p page) error {
	if p.file == "" {
		return nil
	}
	content, err := texts.ReadFile("files/" + p.file)
	if err != nil {
		return err
	}
	path := "notes/" + s.ids[p.name] + "/files?id=" + s.ids[p.file] + "&name=" + p.file
	return s.owner.Call(ctx, http.MethodPost, path, content, nil)
}

// discuss adds a comment with a reply, and a suggestion, to the meeting. With their ids, a repeated request adds
// nothing.
func (s samples) discuss(ctx context.Context) error {
	text, err := s.textOf("meeting")
	if err != nil {
		return err
	}
	anchor := func(words string) object {
		from, _ := edit.Find(text, words)
		return object{"version": 1, "from": from, "to": from + edit.Length(words)}
	}
	threads, thread := "notes/"+s.ids["meeting"]+"/threads", uuid.NewString()
	question := object{"id": thread, "body": "Does support know the time?", "anchor": anchor("Thursday at 9:00")}
	reply := object{"id": uuid.NewString(), "body": "Yes, I told them."}
	suggestion := object{"id": uuid.NewString(), "replacement": "tablet", "anchor": anchor("phone")}
	return errors.Join(
		s.colleague.Call(ctx, http.MethodPost, threads, question, nil),
		s.owner.Call(ctx, http.MethodPost, threads+"/"+thread+"/comments", reply, nil),
		s.colleague.Call(ctx, http.MethodPost, threads, suggestion, nil),
	)
}

// verify verifies one page of the handbook, and makes the review of another one due.
func (s samples) verify(ctx context.Context) error {
	const months = 6
	put := func(name string, terms object) error {
		return s.owner.Call(ctx, http.MethodPut, "notes/"+s.ids[name]+"/verification", terms, nil)
	}
	return errors.Join(
		put("time-off", object{"months": months}),
		put("releases", object{"months": months, "dueAt": time.Now()}),
	)
}
