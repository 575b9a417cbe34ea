package server_test

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/api/gen/rest/noterest"
)

func withProperties(lines ...string) string { return "---\n" + strings.Join(lines, "\n") + "\n---\n" }

func (p *person) setsProperty(id, name string, previous, value any) answer {
	p.t.Helper()
	change := map[string]any{"name": name, "value": value}
	if value == nil {
		change = map[string]any{"name": name, "remove": true}
	}
	if previous != nil {
		change["previous"] = previous
	}
	return p.do("PATCH", notes+"/"+id+"/properties", change)
}

func rowsAt(parent string, parameters ...string) string {
	query := url.Values{}
	for pair := range slices.Chunk(parameters, 2) {
		query.Set(pair[0], pair[1])
	}
	return notes + "/" + parent + "/rows?" + query.Encode()
}

// requireRows compares the titles of a table, which it reads in small pages.
func (p *person) requireRows(parent, want string, parameters ...string) {
	p.t.Helper()
	var got []string
	for cursor := ""; ; {
		page := read[noterest.RowList](p.do("GET", rowsAt(parent, parameters...)+"&limit=2"+cursor,
			nil).Want(http.StatusOK))
		for _, row := range page.Items {
			got = append(got, row.Title)
		}
		if page.NextCursor == nil {
			if strings.Join(got, " ") != want || page.Count != len(got) {
				p.t.Errorf("%s gets %q of %d for %q, want %q", p.name, got, page.Count, parameters, want)
			}
			return
		}
		cursor = "&cursor=" + *page.NextCursor
	}
}

func (p *person) columns(parent, by string) (all []string) {
	p.t.Helper()
	page := read[noterest.RowList](p.do("GET", rowsAt(parent, "groupBy", by, "limit", "1"), nil).Want(http.StatusOK))
	for _, g := range *page.Groups {
		first := page.Items[slices.IndexFunc(page.Items, func(r noterest.Row) bool { return r.Id == g.Ids[0] })]
		all = append(all, fmt.Sprintf("%s:%d:%s", g.Value, g.Count, first.Title))
	}
	return all
}

// board writes a note with four children, and waits until they are indexed.
func (p *person) board() (noterest.Note, map[string]noterest.Note) {
	p.t.Helper()
	top, cards := p.writes("Board", ""), map[string]noterest.Note{}
	for _, card := range [][2]string{
		{"Call", withProperties("status: Doing", "size: 10", "team: [Sales, Legal]", "step: Step 10")},
		{"Bill", withProperties("status: Done", "size: 9", "team: [Sales]", "step: step 2")},
		{"Ask", withProperties("status: Doing", "size: many", "note: Große Runde")},
		{"Plain", "Text"},
	} {
		cards[card[0]] = p.w.indexed(p.writesBelow(top, card[0], card[1]))
	}
	return top, cards
}

func TestATableFiltersAndSortsTheChildren(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	top, _ := ann.board()
	ann.requireRows(top.Id, "Call Bill Ask Plain")
	for filter, want := range map[string]string{
		`{"property":"status","operator":"equals","value":"Doing"}`:                                "Call Ask",
		`{"property":"status","operator":"equals","value":"Doing","not":true}`:                     "Bill Plain",
		`{"property":"team","operator":"contains","value":"Legal"}`:                                "Call",
		`{"property":"team","operator":"contains","value":"Leg"}`:                                  "",
		`{"property":"note","operator":"contains","value":"GROSS"}`:                                "Ask",
		`{"property":"file.name","operator":"contains","value":"ll"}`:                              "Call Bill",
		`{"property":"team","operator":"empty"},{"property":"size","operator":"empty","not":true}`: "Ask",
	} {
		ann.requireRows(top.Id, want, "filter", "["+filter+"]")
	}
	for sort, want := range map[string]string{
		`{"property":"size"}`:                            "Bill Call Ask Plain",
		`{"property":"size","descending":true}`:          "Ask Call Bill Plain",
		`{"property":"step"}`:                            "Bill Call Ask Plain",
		`{"property":"status"},{"property":"file.name"}`: "Ask Call Bill Plain",
		`{"property":"file.ctime","descending":true}`:    "Plain Ask Bill Call",
	} {
		ann.requireRows(top.Id, want, "sort", "["+sort+"]")
	}
	for _, filter := range []string{`status=Done`, `[{"property":"a","operator":"less"}]`,
		`[{"property":"a","operator":"empty","or":1}]`} {
		ann.do("GET", rowsAt(top.Id, "filter", filter), nil).Problem(http.StatusBadRequest, "invalid-filter")
	}
	ann.do("GET", rowsAt(top.Id, "sort", `[{}]`), nil).Problem(http.StatusBadRequest, "invalid-sort")
}

func TestABoardHasAColumnForEachValue(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	top, cards := ann.board()
	ann.setsProperty(cards["Call"].Id, "owner", nil, "[@Anne](/people/"+ann.id+")").Want(http.StatusOK)
	ann.setsProperty(cards["Bill"].Id, "owner", nil, "[@Ann](/people/"+ann.id+")").Want(http.StatusOK)
	for by, want := range map[string][]string{
		"status": {":1:Plain", "Doing:2:Call", "Done:1:Bill"},
		"team":   {":2:Ask", "Legal:1:Call", "Sales:2:Call"},
		"owner":  {":2:Ask", "[@Anne](/people/" + ann.id + "):2:Call"},
	} {
		if got := ann.columns(top.Id, by); !slices.Equal(got, want) {
			t.Errorf("by %s, the columns are %q", by, got)
		}
	}
}

func TestAHiddenNoteIsInNoRowCountColumnOrOffer(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, cleo := w.person("Ann"), w.person("Cleo")
	top, cards := ann.board()
	ann.shares(top.Id, cleo, "viewer")
	ann.restricts(cards["Bill"])
	ann.trashes(cards["Ask"].Id)

	cleo.requireRows(top.Id, "Call Plain")
	if got := cleo.columns(top.Id, "status"); !slices.Equal(got, []string{":1:Plain", "Doing:1:Call"}) {
		t.Errorf("the columns are %q", got)
	}
	offers := read[noterest.PropertyOfferList](cleo.do("GET", "/api/v1/properties?parent="+top.Id,
		nil).Want(http.StatusOK))
	want := "[{false size [10]} {false status [Doing]} {false step [Step 10]} {true team [Legal Sales]}]"
	if got := fmt.Sprint(offers.Items); got != want {
		t.Errorf("the offers are %s", got)
	}
	cleo.setsProperty(cards["Call"].Id, "status", "Doing", "Done").Want(http.StatusForbidden)
	cleo.do("GET", notes+"/"+cards["Bill"].Id+"/properties", nil).Want(http.StatusNotFound)
}

func TestADeepViewFollowsTheTreeWithoutTheTrashAndIfAskedWithoutTemplates(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	top, cards := ann.board()
	ann.writesBelow(ann.writesBelow(cards["Call"], "Step", ""), "Detail", "")
	ann.w.indexed(ann.writesBelow(cards["Bill"], "Part", withProperties("status: Done")))
	ann.writesBelow(cards["Ask"], "Gone", "")
	ann.trashes(cards["Ask"].Id)
	ann.changes(cards["Bill"], map[string]any{"tags": []string{"Template"}})
	ann.requireRows(top.Id, "Call Bill Plain")
	ann.requireRows(top.Id, "Call Step Detail Bill Part Plain", "deep", "true")
	ann.requireRows(top.Id, "Call Step Detail Plain", "deep", "true", "noTemplates", "true")
	ann.requireRows(cards["Bill"].Id, "Part", "noTemplates", "true")
	offers := ann.do("GET", "/api/v1/properties?deep=true&noTemplates=true&parent="+top.Id, nil).Want(http.StatusOK)
	if strings.Contains(string(offers.Body), "Done") {
		t.Errorf("the offers have a template's value: %s", offers.Body)
	}
}

func TestARestrictedNoteDecidesNeitherWhatACommaMeansNorTheColumnsForOthers(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, cleo := w.person("Ann"), w.person("Cleo")
	top := ann.writes("Prices", "")
	ann.shares(top.Id, cleo, "viewer")
	var last noterest.Note
	for _, price := range []string{"1,200", "80", "2,5"} {
		last = ann.writesBelow(top, price, "")
		ann.setsProperty(last.Id, "price", nil, price).Want(http.StatusOK)
	}
	ann.restricts(last)
	ann.requireRows(top.Id, "1,200 2,5 80", "sort", `[{"property":"price"}]`)
	cleo.requireRows(top.Id, "80 1,200", "sort", `[{"property":"price"}]`)
	offers := ann.do("GET", "/api/v1/properties?unrestricted=true&parent="+top.Id, nil).Want(http.StatusOK)
	if got := fmt.Sprint(read[noterest.PropertyOfferList](offers).Items); got != "[{false price [1,200 80]}]" {
		t.Errorf("the offers are %s", got)
	}
}

func TestAFilterFindsTagsAndDaysInTheCallersZone(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	top := ann.writes("Board", "")
	call, bill := ann.writesBelow(top, "Call", ""), ann.writesBelow(top, "Bill", "")
	ann.changes(call, map[string]any{"tags": []string{"Urgent"}})
	ann.setsProperty(bill.Id, "Due", nil, "2031-05-24T23:00Z").Want(http.StatusOK)
	ann.requireRows(top.Id, "Call", "filter", `[{"property":"tags","operator":"contains","value":"urgent"}]`)
	ann.requireRows(top.Id, "Bill", "filter", `[{"property":"tags","operator":"empty"}]`)
	const later = `[{"property":"due","operator":"after","value":"2031-05-24"}]`
	ann.requireRows(top.Id, "", "filter", later)
	ann.requireRows(top.Id, "Bill", "filter", later, "timeZone", "Europe/Berlin")
	ann.do("GET", rowsAt(top.Id, "timeZone", "Moon"), nil).Problem(http.StatusBadRequest, "invalid-time-zone")
}

func TestAPropertyIsSetInAnyCaseAndRenamedInOneEdit(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("Card", withProperties("Status: Doing # why", "Size: 1"))
	renames := func(to string) answer {
		return ann.do("PATCH", notes+"/"+n.Id+"/properties", map[string]any{"name": "Status", "newName": to})
	}
	ann.setsProperty(n.Id, "status", "Doing", "Done").Want(http.StatusOK)
	renames("size").Problem(http.StatusConflict, "property-exists")
	renames("a\nb").Problem(http.StatusBadRequest, "invalid-name")
	renames("# Step").Want(http.StatusOK)
	renames("# Step").Want(http.StatusOK)
	if got := ann.reads(n.Id); got.Body != withProperties(`"# Step": Done # why`, "Size: 1") || got.Version != 3 {
		t.Errorf("version %d is %q", got.Version, got.Body)
	}
}

func TestTheViewOfADuplicateFiltersByLinksToTheCopies(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	view := func(id string) string { return "```base\nfilters: Project == \"[It](/n/" + id + ")\"\n```" }
	top := ann.writes("Board", "")
	ann.changes(top, map[string]any{"body": view(top.Id)})
	if got := ann.duplicates(top); got.Body != view(got.Id) {
		t.Errorf("the copy is %q", got.Body)
	}
}

func TestOfTwoPeopleWhoSetAPropertyOneWinsAndTheOtherIsTold(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("Card", "Text")
	var (
		all      sync.WaitGroup
		statuses [2]int
	)
	values := []string{"Doing", "Done"}
	for i, value := range values {
		all.Go(func() { statuses[i] = ann.setsProperty(n.Id, "status", nil, value).Status })
	}
	all.Wait()
	winner, loser := slices.Index(statuses[:], http.StatusOK), slices.Index(statuses[:], http.StatusConflict)
	if winner < 0 || loser < 0 {
		t.Fatalf("the responses are %v", statuses)
	}
	ann.setsProperty(n.Id, "status", nil, values[loser]).Problem(http.StatusConflict, "property-changed")
	ann.setsProperty(n.Id, "status", nil, values[winner]).Want(http.StatusOK)
	if got := ann.reads(n.Id); got.Body != withProperties("status: "+values[winner])+"Text" || got.Version != 2 {
		t.Errorf("version %d is %q", got.Version, got.Body)
	}
}

func TestWhatIsTypedAtTheStartOfATextStaysBelowNewProperties(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("Card", "---\nText")
	ann.setsProperty(n.Id, "status", nil, "Done").Want(http.StatusOK)
	typed := map[string]any{"version": 1, "key": "k", "change": []any{[]any{0, "!"}, 8}}
	ann.do("POST", notes+"/"+n.Id+"/changes", typed).Want(http.StatusOK)
	if got := ann.reads(n.Id).Body; got != withProperties("status: Done")+"!---\nText" {
		t.Errorf("the text is %q", got)
	}
}

func TestAPropertyThatCannotBeSetSaysWhy(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	n := ann.writes("Card", withProperties("size: {x: 1}"))
	ann.setsProperty(n.Id, "size", nil, "1").Problem(http.StatusConflict, "property-read-only")
	ann.setsProperty(n.Id, "a\nb", nil, "1").Problem(http.StatusBadRequest, "invalid-name")
	ann.setsProperty(n.Id, "a", nil, strings.Repeat("x", 20_000)).Problem(http.StatusConflict, "properties-too-large")
	ann.do("PATCH", notes+"/"+n.Id+"/properties", map[string]any{"name": "a"}).Problem(http.StatusBadRequest,
		"invalid-value")
}

func TestPropertiesAreFoundAndAreNeitherExcerptsNorTasks(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann := w.person("Ann")
	w.indexed(ann.writes("Card",
		withProperties(`client: "Umbrella\0"`, "steps:", "- [x]", "- [ ] ", "long: "+strings.Repeat("x", 300))+"Text"))
	for query, want := range map[string]string{"": "Text", "?q=card": "Text",
		"?match=best&q=umbrella": "client: Umbrella"} {
		if got := ann.lists(query).Items; len(got) != 1 || !strings.HasPrefix(got[0].Excerpt, want) {
			t.Errorf("%q lists %+v", query, got)
		}
	}
	ann.requireTasks("")
}

func TestAPublicLinkShowsNoPropertiesAndNoSettingsOfViews(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	top := ann.writes("Offer", "")
	file, child := ann.attaches(top, "secret.txt", noise(10)), ann.writesBelow(top, "Child", "")
	ann.changes(ann.reads(top.Id), map[string]any{"body": withProperties("price: secret", "price: secret",
		`file: "[secret](/files/`+file.Id+`)"`,
		`next: "[secret](/n/`+child.Id+`)"`) + "Text\n\n> ```base\n> secret: 1\n> ```"})
	calls := ann.guestOf(top.Id).calls

	page := connect.NewRequest(&notev1.GetSharedNoteRequest{WorkspaceId: ann.workspace, PersonId: ann.id,
		NoteId: top.Id, TopId: top.Id})
	page.Header().Set("Authorization", "Bearer "+operatorToken)
	res, err := calls.GetSharedNote(t.Context(), page)
	if err != nil || res.Msg.GetBody() != "Text\n\n> ```base\n> \n> ```" || len(res.Msg.GetLinked()) > 0 {
		t.Errorf("the link shows %v, %v", res, err)
	}
	piece := connect.NewRequest(&notev1.GetSharedPieceRequest{WorkspaceId: ann.workspace, PersonId: ann.id,
		NoteId: top.Id, FileId: file.Id})
	piece.Header().Set("Authorization", "Bearer "+operatorToken)
	if _, err := calls.GetSharedPiece(t.Context(), piece); connect.CodeOf(err) != connect.CodeNotFound {
		t.Errorf("the file of a property gives %v", err)
	}
}

func TestAnExportHasOneBlockAndPrefixesThePropertiesThatHaveTheNamesOfItsKeys(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	other := ann.writes("Other", "")
	ann.writes("Card",
		withProperties("# why", `"Owner": Ben`, "property_id: 7", `next: "[It](/n/`+other.Id+`)"`)+"Text")
	_, got, _ := strings.Cut(ann.exports("")["Card.md"], "# why")
	want := "\n\"property_Owner\": Ben\nproperty_property_id: 7\nnext: \"[It](Other.md)\"\n---\n\nText"
	if got != want {
		t.Errorf("the export ends with %q", got)
	}
}

func TestAnExportAddsNoLineBreakToANoteThatEndsWithItsProperties(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	ann.writes("Card", "---\nstatus: Open\n---")
	if got := ann.exports("")["Card.md"]; !strings.HasSuffix(got, "\nstatus: Open\n---") {
		t.Errorf("the export is %q", got)
	}
}

// BenchmarkRows reads the first page of 10,000 children over HTTP, and of as many descendants, ten below each note.
// Those should take at most twice as long.
func BenchmarkRows(b *testing.B) {
	w := startWorld(b)
	ann := w.person("Ann")
	flat, deep := ann.writes("Board", ""), ann.writes("Tree", "")
	w.grows(flat, 10_000, 10_000)
	w.grows(deep, 10_000, 10)
	w.db.Exec(b, `insert into note_properties select workspace_id, note_id, 1, jsonb_build_object(
		'status', 'State ' || position % 5, 'due', (current_date + (position % 365)::int)::text,
		'team', jsonb_build_array('Sales', 'Team ' || position % 7), 'note', note_id), 150
		from places where parent_id is not null`)
	w.db.Exec(b, `update notes set title = 'Card ' || md5(id::text)`)
	w.db.Exec(b, `vacuum analyze`)
	for name, at := range map[string]func(top string) string{
		"a table":         func(top string) string { return rowsAt(top) },
		"sorted by title": func(top string) string { return rowsAt(top, "sort", `[{"property":"file.name"}]`) },
		"filtered and sorted": func(top string) string {
			return rowsAt(top, "sort", `[{"property":"due"}]`,
				"filter", `[{"property":"team","operator":"contains","value":"Team 3"}]`)
		},
		"a board": func(top string) string { return rowsAt(top, "groupBy", "status") },
		"offers":  func(top string) string { return "/api/v1/properties?parent=" + top },
	} {
		b.Run(name, func(b *testing.B) {
			var took [2][]time.Duration
			for b.Loop() {
				for i, path := range []string{at(flat.Id), at(deep.Id) + "&deep=true"} {
					began := time.Now()
					ann.in(b).do("GET", path+"&noTemplates=true", nil).Want(http.StatusOK)
					took[i] = append(took[i], time.Since(began))
				}
			}
			slices.Sort(took[0])
			slices.Sort(took[1])
			middle := len(took[0]) / 2
			b.ReportMetric(took[0][middle].Seconds()*1000, "children-p50-ms")
			b.ReportMetric(took[0][len(took[0])*95/100].Seconds()*1000, "children-p95-ms")
			b.ReportMetric(took[1][middle].Seconds()/took[0][middle].Seconds(), "descendants/children")
			w.spans.Reset()
		})
	}
}
