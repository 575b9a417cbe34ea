package socket_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/coder/websocket"
	"go.uber.org/goleak"

	"noteworks.dev/services/gateway/internal/live"
	"noteworks.dev/services/gateway/internal/socket"
	"noteworks.dev/services/internal/testing/lifecycletest"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/test/testenv"
)

func TestLifecycle(t *testing.T) { //nolint:paralleltest // compares goroutines
	lifecycletest.Stress(t, func() lifecycletest.Lifecycle {
		hub := live.NewHub(live.Limits{}, time.Now)
		return socket.NewServer(socket.Config{MaxSockets: 1}, hub, nil, telemetry.Discard(), time.Now)
	}, goleak.IgnoreCurrent())
}

func TestEventsArriveInOrder(t *testing.T) {
	t.Parallel()
	w := startWorld(t, socket.Config{}, live.Limits{})
	b := w.signedIn("ann")
	const many = 500
	go func() {
		for i := range many {
			w.happen(fmt.Sprintf(`{"n":%d,"text":%q}`, i, strings.Repeat("x", i%9*1000)), "ann")
		}
	}()
	for want := range many {
		var got struct{ N int }
		if err := json.Unmarshal(b.next().Data, &got); err != nil || got.N != want {
			t.Fatalf("%d came where %d was due (%v)", got.N, want, err)
		}
	}
}

// The system buffers a few MB of unread data, and only a part of the last frame.
func TestWhoReadsLaterGetsAllOfIt(t *testing.T) {
	t.Parallel()
	w := startWorld(t, socket.Config{}, live.Limits{QueueBytes: 64 << 20})
	late := w.signedIn("ann")
	const many = 200
	data := func(n int) string { return fmt.Sprintf(`{"n":%d,"text":"%s"}`, n, strings.Repeat("x", 60_000)) }
	for i := range many {
		w.happen(data(i), "ann")
	}
	for want := range many { // quickly: the server waits only 15 seconds for a reader
		if got := string(late.next().Data); got != data(want) {
			t.Fatalf("%.200s came where %d was due", got, want)
		}
	}
	w.happen(`{"n":-1}`, "ann")
	if f := late.next(); string(f.Data) != `{"n":-1}` {
		t.Errorf("afterwards: %+v", f)
	}
}

func TestABrowserThatComesBackGoesOn(t *testing.T) {
	t.Parallel()
	w := startWorld(t, socket.Config{}, live.Limits{})
	first := w.signedIn("ann")
	w.happen(`{"n":1}`, "ann")
	seen := first.next().Cursor
	_ = first.ws.CloseNow()
	w.happen(`{"n":2}`, "ann")

	again := w.open()
	again.send(`{"type":"auth","token":"ann","since":"` + seen + `"}`)
	ready, missed := again.next(), again.next()
	if ready.Type != "ready" || ready.Cursor != seen || string(missed.Data) != `{"n":2}` {
		t.Errorf("%+v, %+v", ready, missed)
	}
	servicetest.Eventually(w.t, "the end of the first", func() bool { return w.sockets.Sockets() == 1 })
}

func TestASlowReaderIsCutAndOthersDoNotNotice(t *testing.T) {
	t.Parallel()
	w := startWorld(t, socket.Config{}, live.Limits{QueueBytes: 256 << 10})
	slow, quick := w.signedIn("bob"), w.signedIn("bob")
	body := `{"body":"` + strings.Repeat("x", 60_000) + `"}`
	var took []time.Duration
	for w.hub.Stats().Cut == 0 { // the system buffers a few MB before the queue fills
		begin := time.Now()
		w.happen(body, "bob")
		if f := quick.next(); f.Type != "event" {
			t.Fatalf("%+v", f)
		}
		took = append(took, time.Since(begin))
	}
	slices.Sort(took)
	if p99 := took[len(took)*99/100]; p99 > testenv.TimeLimit(t, time.Second) {
		t.Errorf("the other one's p99 was %v", p99)
	}
	servicetest.Eventually(w.t, "the end of the slow one", func() bool { return w.sockets.Sockets() == 1 })
	w.happen(`{}`, "bob")
	if f := quick.next(); f.Type != "event" {
		t.Errorf("%+v", f)
	}
	_ = slow.ws.CloseNow()
}

func TestAnEndedSessionHearsWhyAndIsClosed(t *testing.T) {
	t.Parallel()
	w := startWorld(t, socket.Config{}, live.Limits{})
	ann, bob := w.signedIn("ann"), w.signedIn("bob")
	begin := time.Now()
	w.hub.Publish(&live.Event{
		Stream: live.UserStream, Position: 1, Outbox: live.Position{1}, Workspace: workspace, Time: begin,
		Revoked: &live.Revocation{Person: "ann", Sessions: []string{"session of ann"}},
	})
	ann.endsWith(live.CodeSessionEnded, 1008)
	// Another test proves the limit of 1 s with a fake clock.
	if took := time.Since(begin); took > testenv.TimeLimit(t, 3*time.Second) {
		t.Errorf("closed after %v", took)
	}
	w.happen(`{}`, "ann", "bob")
	if f := bob.next(); f.Type != "event" {
		t.Errorf("%+v", f)
	}
}

func TestStoppingClosesEverySocketWithAWord(t *testing.T) {
	t.Parallel()
	const many = 300
	w := newWorld(t, socket.Config{MaxSockets: many}, live.Limits{})
	w.serve()
	var browsers []*browser
	for range many {
		browsers = append(browsers, w.signedIn("ann"))
	}
	ended := make([]time.Time, many)
	var all sync.WaitGroup
	for i, b := range browsers {
		all.Go(func() {
			f := b.next()
			ended[i] = time.Now()
			if f.Type != "close" || f.Cursor != websocket.StatusServiceRestart.String() {
				t.Errorf("%+v", f)
			}
		})
	}
	begin := time.Now()
	w.stop()
	took := time.Since(begin)
	all.Wait()
	slices.SortFunc(ended, time.Time.Compare)
	const pace = 2 * time.Millisecond // a slow machine can only make the last one later
	if spread := ended[many-1].Sub(begin); spread < (many-1)*pace || took > testenv.TimeLimit(t, 10*time.Second) {
		t.Errorf("closed over %v in %v", spread, took)
	}
	if n := w.sockets.Sockets(); n != 0 {
		t.Errorf("%d sockets left", n)
	}
}

// Over TCP, the close frame fits into a buffer, and the server then waits for the answer.
func TestStoppingDoesNotWaitForWhoDoesNotAnswer(t *testing.T) {
	t.Parallel()
	w := newWorld(t, socket.Config{}, live.Limits{})
	w.serve()
	for range 10 {
		w.signedIn("ann")
	}
	begin := time.Now()
	w.stop()
	if took := time.Since(begin); took > testenv.TimeLimit(t, 5*time.Second) {
		t.Errorf("took %v", took)
	}
}

func TestNothingIsLeftOfASocket(t *testing.T) { //nolint:paralleltest // compares goroutines
	before := goleak.IgnoreCurrent()
	w := newWorld(t, socket.Config{}, live.Limits{})
	stop := w.serve()
	transport := &http.Transport{}
	w.client = &http.Client{Transport: transport}
	for i := range 30 {
		b := w.signedIn(fmt.Sprint(i))
		w.happen(`{}`, fmt.Sprint(i))
		switch i % 4 {
		case 0:
			_ = b.ws.CloseNow()
		case 1:
			_ = b.ws.Close(websocket.StatusNormalClosure, "")
		case 2:
			b.send("}")
			b.endsWith(live.CodeMalformedFrame, 1007)
		default:
			defer func() { _ = b.ws.CloseNow() }()
		}
	}
	w.stop()
	stop()
	transport.CloseIdleConnections()
	for range 30 {
		if n := w.hub.Publish(&live.Event{Stream: live.UserStream, Position: w.next.Add(1), Workspace: workspace, Everyone: true, Data: []byte(`{}`)}); n != 0 {
			t.Fatalf("%d clients are still in the hub", n)
		}
	}
	goleak.VerifyNone(t, before)
}

// Frames that arrive together with the handshake are all read, wherever the buffer ends.
func TestWhatComesAlongWithTheHandshakeIsRead(t *testing.T) {
	t.Parallel()
	w := startWorld(t, socket.Config{}, live.Limits{})
	conn, err := w.dialRaw(t.Context(), "tcp", strings.TrimPrefix(w.url, "http://"))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = conn.Close() }()
	_ = conn.SetDeadline(time.Now().Add(timeout))
	const header, length = "\x81\xfe\x03\xf8\x00\x00\x00\x00", 1016 // together twice the reader's buffer
	auth := fmt.Sprintf("%s%-*s", header, length, `{"type":"auth","token":"ann"}`)
	if _, err := conn.Write([]byte(handshake + auth + auth + "\x82\x80\x00\x00\x00\x00")); err != nil {
		t.Fatal(err)
	}
	answer, _ := io.ReadAll(conn) // until the binary frame has ended it
	if !strings.Contains(string(answer), live.CodeBinaryFrame) {
		t.Errorf("answered %q", answer)
	}
}

func TestWhoLooksAtANoteSeesWhoElseDoes(t *testing.T) {
	t.Parallel()
	w := startWorld(t, socket.Config{}, live.Limits{})
	ann, bob, eve := w.signedIn("ann"), w.signedIn("bob"), w.signedIn("eve")
	present := func(b *browser, want ...string) {
		t.Helper()
		f := b.next()
		for f.Type == "presence" && !slices.Equal(f.People, want) {
			f = b.next() // from the previous second
		}
		if f.Type != "presence" {
			t.Fatalf("%+v where %q were due", f, want)
		}
	}
	looks := `{"type":"viewing","note":"` + note + `"}`
	eve.send(looks) // she may not see the note
	ann.send(looks)
	present(ann, "ann")
	bob.send(looks)
	present(ann, "ann", "bob")
	present(bob, "ann", "bob")
	bob.send(`{"type":"viewing"}`)
	present(ann, "ann")
	w.happen(`{}`, "eve")
	if f := eve.next(); f.Type != "event" {
		t.Errorf("somebody who may not see the note was told %+v", f)
	}
}
