package systemtest

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"time"

	textedit "noteworks.dev/services/api/edit"
	"noteworks.dev/test/client"
)

// action is something that a person does with a note. It may ignore both.
type action struct {
	name   string
	weight int
	do     func(*client.Client, *node)
}

func (y *year) actions() []action {
	return []action{
		{"create", 14, y.createNote},
		{"type", 24, y.editing(y.typeLines)},
		{"delete a line", 10, y.editing(y.deleteLine)},
		{"type and regret", 4, y.editing(y.typeAndRegret)},
		{"type and delete in steps", 4, y.editing(y.typeAndDeleteInSteps)},
		{"save a series", 6, y.editing(y.saveSeries)},
		{"restore a version", 3, y.editing(y.restoreVersion)},
		{"add a task", 8, y.editing(y.addTask)},
		{"tick a task", 5, y.editing(y.tickTask)},
		{"move a card", 6, y.editing(y.moveCard)},
		{"attach", 5, y.editing(y.attach)},
		{"link a file", 12, y.editing(y.linkFile)},
		{"start a note afresh", 3, y.editing(y.startAfresh)},
		{"abandon an upload", 1, y.editing(y.abandonUpload)},
		{"comment", 8, y.editing(y.comment)},
		{"follow", 2, y.editing(y.follow)},
		{"add a webhook", 1, y.editing(y.addWebhook)},
		{"share", 14, y.share},
		{"share with the guest", 2, y.invite},
		{"unshare", 4, y.unshare},
		{"regroup", 3, y.regroup},
		{"restrict", 4, y.restrict},
		{"move", 7, y.moves},
		{"give away", 1, y.giveAway},
		{"publish", 4, y.publish},
		{"publish a site", 2, y.publishSite},
		{"leave a site behind", 1, y.leaveSiteBehind},
		{"take a site over", 3, y.takeSiteOver},
		{"trash", 4, y.trash},
		{"trash above a hidden note", 2, y.editing(y.trashAboveHidden)},
		{"restore", 2, y.restore},
		{"delete for good", 1, y.deleteForGood},
		{"publish for a week", 1, y.editing(y.publishForAWeek)},
		{"create a note by mistake", 2, y.createByMistake},
		{"forget a browser", 1, y.forgetBrowser},
		{"create a token", 1, y.createToken},
		{"invite in vain", 1, y.inviteInVain},
		{"invite a guest for ten days", 1, y.inviteGuest},
		{"leave", 1, y.leave},
		{"hand over sealed notes", 1, y.handOverSealed},
		{"change the rules", 1, y.changeRules},
	}
}

// act lets somebody do something, mostly an editor of the note.
func (y *year) act() {
	var weighted []action
	for _, a := range y.actions() {
		weighted = append(weighted, slices.Repeat([]action{a}, a.weight)...)
	}
	chosen, by := anyOf(y.garden, weighted), anyOf(y.garden, y.gardeners())
	current := slices.DeleteFunc(slices.Clone(y.pages), func(p *node) bool { return p.trashed != nil })
	if len(current) < 3 {
		y.createNote(by, nil)
		return
	}
	p := anyOf(y.garden, current)
	for try := 0; try < 20 && y.role(by.User().ID, p) < editor; try++ {
		by = anyOf(y.garden, y.gardeners())
	}
	y.maintain(by, p)
	y.record(fmt.Sprintf("%s: %s, %s", by.User().Name, chosen.name, p.name))
	y.done[chosen.name]++
	chosen.do(by, p)
}

// editing leaves an action out unless the person may edit the note.
func (y *year) editing(do func(*client.Client, *node)) func(*client.Client, *node) {
	return func(by *client.Client, p *node) {
		if y.refusal(by.User().ID, p, editor) == "" {
			do(by, p)
			y.texts[p].promise()
		}
	}
}

// open reads a note, whose text must be the acknowledged one.
func (y *year) open(by *client.Client, p *node) client.Note {
	var n client.Note
	y.tries(by, "", http.MethodGet, noteAt(p.id, "?trashed=true"), nil, &n)
	if want := y.texts[p].body; n.Body != want {
		y.t.Fatalf("%s has\n%s\ninstead of\n%s", p.name, n.Body, want)
	}
	return n
}

// types replaces the first occurrence of old, or appends if that is empty, as the app does.
func (y *year) types(by *client.Client, p *node, old, replacement string) {
	n := y.open(by, p)
	length := textedit.Length(n.Body)
	from := length
	if old != "" {
		from, _ = textedit.Find(n.Body, old)
	}
	change := textedit.Replace(length, from, from+textedit.Length(old), replacement)
	body, err := change.Apply(n.Body)
	y.must(err)
	var saved struct{ Version int }
	edit := fields{"version": n.Version, "change": change, "key": fmt.Sprint("key", n.Version)}
	y.tries(by, "", http.MethodPost, noteAt(p.id, "/changes"), edit, &saved)
	y.texts[p].acknowledge(saved.Version, body)
	if old != "" {
		y.checkDeletion(by, p)
	}
	y.clock.Move(2 * time.Second)
}

// saves replaces the whole text, as a program does.
func (y *year) saves(by *client.Client, p *node, body string) {
	n, err := by.Change(y.ctx(), p.id, y.open(by, p).Version, body)
	y.must(err)
	y.texts[p].acknowledge(n.Version, body)
	y.checkDeletion(by, p)
	y.texts[p].promise()
	y.texts[p].saved = append(y.texts[p].saved, n.Version)
	y.clock.Move(10 * time.Second)
}

// line returns a new paragraph that is too long to count as a typing mistake.
func (y *year) line(prefix, suffix string) string {
	y.words++
	language := anyOf(y.garden, []string{"was agreed", "wurde größtenteils erklärt", "会議で決めました 🎉", "تم الاتفاق"})
	return fmt.Sprintf("\n\n%sw%05dx %s in the meeting of the whole team%s", prefix, y.words, language, suffix)
}

func (y *year) createNote(by *client.Client, parent *node) {
	if y.random.IntN(4) == 0 {
		parent = nil
	}
	y.newNote(by, parent)
}

// newNote returns nil if it is refused. Now and then, the note is at the top although it was given a parent.
func (y *year) newNote(by *client.Client, parent *node) *node {
	before := len(y.pages)
	y.create(by, parent)
	if len(y.pages) == before {
		return nil
	}
	p := y.pages[before]
	y.content[p.file] = p.name
	first := y.note(by, p.id).Body
	y.texts[p] = newText(first)
	y.saves(by, p, strings.Replace(first, "\n---\n", "\nStatus: Open\nclient: "+marker+"\n---\n", 1)+y.line("", "."))
	return p
}

func (y *year) typeLines(by *client.Client, p *node) {
	for range 1 + y.random.IntN(3) {
		before := anyOf(y.garden, append(y.texts[p].lines(), ""))
		y.types(by, p, before, y.line("", ".")+before)
	}
}

func (y *year) deleteLine(by *client.Client, p *node) {
	if lines := y.texts[p].lines(); len(lines) > 0 {
		y.types(by, p, anyOf(y.garden, lines), "")
	}
}

// typeAndRegret deletes more than half of the text right after typing it, and types again after a pause.
func (y *year) typeAndRegret(by *client.Client, p *node) {
	draft := y.line("", "."+strings.Repeat(" And so on.", len(y.texts[p].body)/5))
	y.types(by, p, "", draft)
	y.texts[p].promise()
	y.types(by, p, draft, "")
	y.clock.Move(20 * time.Minute)
	y.types(by, p, "", y.line("", "."))
}

// typeAndDeleteInSteps never deletes half of the text at once, and makes no pause.
func (y *year) typeAndDeleteInSteps(by *client.Client, p *node) {
	drafts := make([]string, 4+y.random.IntN(4))
	for i := range drafts {
		drafts[i] = y.line("", ".")
	}
	y.types(by, p, "", strings.Join(drafts, ""))
	for _, draft := range drafts {
		y.types(by, p, draft, "")
	}
}

// saveSeries makes versions that may be thinned, and one that must stay.
func (y *year) saveSeries(by *client.Client, p *node) {
	kept := y.texts[p].body + y.line("", ".")
	grown := kept + y.line("", ".")
	for _, body := range []string{kept, grown, grown + y.line("", "."), kept, kept + y.line("", ".")} {
		y.saves(by, p, body)
	}
}

func (y *year) restoreVersion(by *client.Client, p *node) {
	kept, present := y.revisions(by, p), y.open(by, p).Version
	version := anyOf(y.garden, kept[:len(kept)-1]) // the first one lacks the properties
	body := y.texts[p].at(version)
	if body == y.texts[p].body {
		return
	}
	var restored client.Note
	path, base := noteAt(p.id, fmt.Sprint("/revisions/", version, "/restore")), fmt.Sprintf(`"%d"`, present)
	_, err := by.Do(y.ctx(), http.MethodPost, path, http.Header{"If-Match": {base}}, nil, &restored)
	y.must(err)
	y.texts[p].acknowledge(restored.Version, body)
	y.checkDeletion(by, p)
}

func (y *year) addTask(by *client.Client, p *node) {
	to, due := anyOf(y.garden, y.gardeners()).User(), y.clock.Now().AddDate(0, 0, y.random.IntN(20))
	assignment := fmt.Sprintf(" [@%s](/people/%s) 📅 %s", to.Name, to.ID, due.Format(time.DateOnly))
	y.types(by, p, "", y.line("- [ ] ", assignment))
}

func (y *year) tickTask(by *client.Client, p *node) {
	if strings.Contains(y.texts[p].body, "[ ]") {
		y.types(by, p, "[ ]", "[x]")
	}
}

func (y *year) moveCard(by *client.Client, p *node) {
	t := y.texts[p]
	from, to := t.status(), anyOf(y.garden, []string{"Open", "Doing", "Done"})
	if from == to {
		return
	}
	var saved struct{ Version int }
	change := fields{"name": "Status", "previous": from, "value": to}
	y.tries(by, "", http.MethodPatch, noteAt(p.id, "/properties"), change, &saved)
	t.acknowledge(saved.Version, strings.Replace(t.body, "Status: "+from, "Status: "+to, 1))
}

func (y *year) attach(by *client.Client, p *node) {
	content := fmt.Sprint("one of a few contents: ", y.random.IntN(8))
	file := y.upload(by, p.id, "people.jsonl", content)
	y.content[file] = content
	y.showFile(by, p, file)
}

// linkFile copies the address of a file that the person sees. It prefers one that has outlived its note.
func (y *year) linkFile(by *client.Client, p *node) {
	var files []string
	for _, other := range y.where(func(other *node) bool { return other != p && y.sees(by.User().ID, other) }) {
		files = append(files, filesIn(y.texts[other].body)...)
	}
	outlived := slices.DeleteFunc(slices.Clone(files), func(file string) bool { return !y.outlived[file] })
	if len(outlived) > 0 && y.random.IntN(2) == 0 {
		files = outlived
	}
	if len(files) > 0 {
		y.showFile(by, p, anyOf(y.garden, files))
	}
}

// startAfresh shows a note's first file in a new note, and deletes the old one.
func (y *year) startAfresh(by *client.Client, p *node) {
	if len(p.children) > 0 {
		return
	}
	y.createNote(by, nil)
	fresh := y.pages[len(y.pages)-1]
	y.tries(by, "", http.MethodPut, noteAt(fresh.id, "/groups/everybody"), fields{"role": "editor"}, nil)
	fresh.given["everybody"] = editor
	y.showFile(by, fresh, p.file)
	y.outlived[p.file] = true
	y.deleteForGood(by, p)
}

func (y *year) showFile(by *client.Client, p *node, file string) {
	y.types(by, p, "", y.line("", " [file](/files/"+file+")"))
	p.files = append(p.files, file)
}

func (y *year) abandonUpload(by *client.Client, p *node) {
	y.upload(by, p.id, "unused.txt", "No text shows it.")
	binary, half := http.Header{"Content-Type": {"application/octet-stream"}}, make([]byte, 300_000)
	_, err := by.Do(y.ctx(), http.MethodPost, noteAt(p.id, "/files?name=half.bin&size=600000"), binary, half, nil)
	y.must(err)
}

func (y *year) comment(by *client.Client, p *node) {
	t := y.texts[p]
	if words := wordsIn(t.body); len(words) > 0 {
		word := anyOf(y.garden, words)
		t.comments[author{y.world, by}.discusses(p.id, word, args{"body": "Is that sure?"})] = word
		t.threads++
	}
}

func (y *year) follow(by *client.Client, p *node) {
	y.tell(by, http.MethodPut, noteAt(p.id, "/notifications"), fields{"level": "everything", "changes": true})
}

func (y *year) addWebhook(by *client.Client, p *node) {
	receiver := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	y.t.Cleanup(receiver.Close)
	hook := fields{"url": receiver.URL, "format": "json", "events": []string{"note.commented"}, "noteId": p.top().id}
	y.tell(y.client(p.top().owner), http.MethodPost, "/api/v1/webhooks", hook)
	y.comment(by, p)
}

func (y *year) giveAway(_ *client.Client, p *node) { y.give(anyOf(y.garden, y.gardeners()), p) }

// publishSite needs the workspace's owner as an editor.
func (y *year) publishSite(_ *client.Client, p *node) {
	admin := y.admin().User().ID
	if p.link == nil && y.refusal(admin, p, editor) == "" {
		y.tell(y.admin(), http.MethodPost, noteAt(p.id, "/links"), siteNamed(p.name))
		p.link, p.publisher = &publicLink{URL: "site." + p.name}, admin
	}
}

// leaveSiteBehind lets an administrator publish a tree that no colleague sees, and offboards them.
func (y *year) leaveSiteBehind(who *client.Client, _ *node) {
	top := y.newNote(who, nil)
	y.newNote(who, top)
	y.tell(y.admin(), http.MethodPatch, userAt(who), fields{"admin": true})
	y.tell(who, http.MethodPost, noteAt(top.id, "/links"), siteNamed(top.name))
	top.link, top.publisher = &publicLink{URL: "site." + top.name}, who.User().ID
	y.leave(who, nil)
	y.checkSites()
}

// takeSiteOver lets the workspace's owner edit the note of a paused site, and publish it again.
func (y *year) takeSiteOver(*client.Client, *node) {
	paused := y.where(func(p *node) bool { return p.trashed == nil && y.hasPausedSite(p) })
	if len(paused) == 0 {
		return
	}
	p, admin := anyOf(y.garden, paused), y.admin().User().ID
	if y.role(admin, p) < editor {
		y.must(y.ownerOf(p).Share(y.ctx(), p.id, admin, "editor"))
		p.given[admin] = editor
	}
	y.tell(y.admin(), http.MethodPost, noteAt(p.id, "/links"), siteNamed(p.name))
	p.publisher = admin
	y.happens("a site is taken over")
	y.checkSites()
}

// trashAboveHidden lets a colleague try to trash a new note that has a restricted one below it.
func (y *year) trashAboveHidden(by *client.Client, p *node) {
	page, colleague := y.newNote(by, p), anyOf(y.garden, y.gardeners())
	if page == nil || y.role(colleague.User().ID, page) == owner || colleague == by {
		return
	}
	y.must(by.Share(y.ctx(), page.id, colleague.User().ID, "editor"))
	page.given[colleague.User().ID] = editor
	if hidden := y.newNote(by, page); hidden != nil && hidden.parent != nil {
		y.tell(by, http.MethodPut, noteAt(hidden.id, "/restricted"), nil)
		hidden.restricted = true
		y.keepEditor(by.User().ID, hidden)
	}
	y.trash(colleague, page)
	y.done["a hidden note keeps its parent from the trash"] = y.met["hidden-notes-below"]
}

func (y *year) deleteForGood(_ *client.Client, p *node) {
	if len(p.children) == 0 {
		y.tell(y.client(p.top().owner), http.MethodDelete, noteAt(p.id), nil)
		y.tell(y.client(p.top().owner), http.MethodDelete, noteAt(p.id, "?permanently=true"), nil)
		y.erase(p)
	}
}

// expiresIn requires that something works now, and not after some days.
func (y *year) expiresIn(days time.Duration, what string, works func(in *world) bool) {
	if !works(y.world) {
		y.t.Fatalf("%s does not work", what)
	}
	what = fmt.Sprintf("%s of day %d", what, y.day)
	y.expiring = append(y.expiring, expiring{what: what, until: y.clock.Now().Add(days * day), works: works})
}

func (y *year) publishForAWeek(by *client.Client, p *node) {
	var link publicLink
	y.tries(by, "", http.MethodPost, noteAt(p.id, "/links"), fields{"role": "viewer", "expiresInDays": 7}, &link)
	opens := func(in *world) bool { return in.asStranger(link, "open", map[string]string{}, nil) == "" }
	y.expiresIn(7, "a link", opens)
}

func (y *year) newToken(by *client.Client, days int) string {
	var made apiToken
	request := fields{"name": "Script", "scope": "read", "expiresInDays": days}
	y.tries(by, "", http.MethodPost, "/api/v1/me/tokens", request, &made)
	return made.Token
}

func (w *world) acceptsToken(token string) bool {
	return w.code(client.New(w.url(), loopback).WithToken(token), http.MethodGet, "/api/v1/notes", nil, nil) == ""
}

func (w *world) acceptsPassword(email string) bool {
	login := fields{"email": email, "password": password}
	return w.code(client.New(w.url(), loopback), http.MethodPost, "/api/v1/auth/login", login, nil) == ""
}

func (y *year) createToken(by *client.Client, _ *node) {
	token := y.newToken(by, 20)
	y.expiresIn(20, "an API token", func(in *world) bool { return in.acceptsToken(token) })
}

// createByMistake sends an idempotency key, as the app does.
func (y *year) createByMistake(by *client.Client, _ *node) {
	n, err := by.Create(y.ctx(), "Untitled", "")
	y.must(err)
	y.tell(by, http.MethodDelete, noteAt(n.ID), nil)
	y.tell(by, http.MethodDelete, noteAt(n.ID, "?permanently=true"), nil)
}

// forgetBrowser leaves a session unused, which ends it after two weeks.
func (y *year) forgetBrowser(by *client.Client, _ *node) {
	browser := client.New(y.url(), loopback)
	y.must(browser.Login(y.ctx(), by.User().Email, password))
	y.expiresIn(14, "an unused session", func(in *world) bool { return browser.At(in.url()).Refresh(in.ctx()) == nil })
}

// invited returns a new address and its invitation. Nobody can be invited while sign-up is closed.
func (y *year) invited(invitation fields) (email, code string) {
	y.setRules(ownerRules{"invitation", y.rules.apps})
	y.made++
	invitation["email"] = fmt.Sprint("person", y.made, "@example.com")
	var made struct{ Email, Code string }
	y.tries(y.admin(), "", http.MethodPost, "/api/v1/invitations", invitation, &made)
	return made.Email, made.Code
}

func (w *world) joins(email, code string) error {
	name, _, _ := strings.Cut(email, "@")
	return client.New(w.url(), loopback).Join(w.ctx(), code, email, name, password)
}

func (y *year) inviteInVain(*client.Client, *node) {
	email, code := y.invited(fields{})
	works := func(in *world) bool { return in.joins(email, code) == nil }
	until := y.clock.Now().Add(7 * day)
	y.expiring = append(y.expiring, expiring{what: "the invitation of " + email, until: until, works: works})
}

func (y *year) inviteGuest(*client.Client, *node) {
	email, code := y.invited(fields{"guest": true, "guestDays": 10})
	y.must(y.joins(email, code))
	y.expiresIn(10, "a guest", func(in *world) bool { return in.acceptsPassword(email) })
}

func (y *year) join() {
	email, code := y.invited(fields{})
	y.must(y.joins(email, code))
	y.people = slices.Insert(y.people, len(y.people)-1, y.signedIn(email, password))
	y.settle()
}

// leave offboards a person, and a new one joins.
func (y *year) leave(who *client.Client, _ *node) {
	l := &leaver{User: who.User(), token: y.newToken(who, 365), sealedUntil: y.clock.Now().Add(sealTime)}
	y.leavers = append(y.leavers, l)
	y.people = slices.DeleteFunc(y.people, func(c *client.Client) bool { return c == who })
	successor := anyOf(y.garden, y.gardeners()).User().ID
	y.tell(y.admin(), http.MethodDelete, userAt(who, "?successor=", successor), nil)
	y.depart(l.ID, successor, y.active())
	y.settle()
	y.join()
}

// handOverSealed takes the notes of a leaver in their last week.
func (y *year) handOverSealed(to *client.Client, _ *node) {
	for _, l := range y.leavers {
		if l.sealedUntil.IsZero() || l.sealedUntil.Sub(y.clock.Now()) > 7*day {
			continue
		}
		y.tell(y.admin(), http.MethodPost, "/api/v1/users/"+l.ID+"/hand-over", fields{"userId": to.User().ID})
		tops := slices.DeleteFunc(y.sealedOf(l), func(p *node) bool { return p.parent != nil })
		y.unseal(l)
		l.sealedUntil = time.Time{}
		for _, p := range tops {
			p.owner = to.User().ID
			y.changeOwner(p, l.ID)
		}
		y.settle()
	}
}

func (y *year) changeRules(*client.Client, *node) {
	signUp := anyOf(y.garden, []string{"invitation", "closed"})
	y.setRules(ownerRules{signUp, anyOf(y.garden, []string{"allowed", "forbidden"})})
}

func (y *year) setRules(rules ownerRules) {
	y.rules = rules
	y.tell(y.admin(), http.MethodPut, "/api/v1/admission", fields{"signUp": rules.signUp})
	y.tell(y.admin(), http.MethodPut, "/api/v1/connected-apps", fields{"rule": rules.apps})
}
