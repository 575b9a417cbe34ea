package socket

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gobwas/ws"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/gateway/internal/apitoken"
	"noteworks.dev/services/gateway/internal/live"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/telemetry"
)

// peer is one socket.
type peer struct {
	server *Server
	visit  Visit
	opened time.Time
	wire   *wire
	client *live.Client

	wrote   atomic.Bool   // data other than pings was written since the last ping
	answer  []byte        // the close frame that answers the client's
	written chan struct{} // closed when nothing more will be written

	mu      sync.Mutex
	expires time.Time // zero before sign-in
	scope   string    // of an API token
	renewed time.Time // when an API token was last verified again
	token   string    // the latest valid token, for requests in the person's name
	second  int64     // the second in which frames are counted
	frames  int
	pinged  time.Time
	silent  int       // number of unanswered pings
	ending  time.Time // when the keeper first noticed that the client had ended
}

// open takes over r's connection and answers the handshake.
func (p *peer) open(w http.ResponseWriter, r *http.Request) error {
	conn, buffered, _, err := ws.HTTPUpgrader{Timeout: writeWithin}.Upgrade(r, w)
	if err != nil {
		if conn != nil {
			_ = conn.Close() // the handshake has already been rejected
		}
		return fmt.Errorf("handshake: %w", err)
	}
	if tcp, ok := conn.(*net.TCPConn); ok {
		_ = tcp.SetWriteBuffer(sendBuffer) // the system may choose another size
	}
	p.pinged = p.opened
	p.wire = &wire{Conn: conn, now: p.server.now}
	p.written = make(chan struct{})
	p.client = p.server.hub.NewClient(func() { go p.write() }, p.wire.hurry)
	if n := buffered.Reader.Buffered(); n > 0 {
		ahead, _ := buffered.Reader.Peek(n) // cannot fail for buffered bytes
		p.wire.head = append([]byte(nil), ahead...)
	}
	return nil
}

// wait waits for the first byte of a message. An idle socket does nothing else. wait needs only a
// goroutine's initial stack; therefore another goroutine reads the message.
func (p *peer) wait() {
	n, _ := p.wire.Conn.Read(p.wire.first[:]) // the next reader gets the same error
	p.wire.head = p.wire.first[:n]
	go p.read()
}

// read handles messages until none is left. Then the socket waits again or ends.
func (p *peer) read() {
	err := p.messages()
	if err == nil {
		go p.wait()
		return
	}
	if code := faultOf(err); code != "" {
		p.end(code)
	} else {
		p.client.Close(live.Left)
	}
	p.server.hub.Leave(p.client)
	<-p.written
	p.wire.end()
	p.server.remove(p)
	p.server.running.Done()
}

// messages handles complete messages. It returns nil when no part of another one has arrived. A
// panic ends only this socket.
func (p *peer) messages() (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			p.server.log.Error("panic on a socket", telemetry.Err(fmt.Errorf("%v\n%s", cause, debug.Stack())))
			err = errPanic
		}
	}()
	r := p.borrow()
	for err = r.next(); err == nil && r.more(); {
		err = r.next()
	}
	if err == nil {
		r.giveBack()
	}
	return err
}

// write sends the queued frames, and the close frame when the client has ended. It is the socket's
// only writer. The queue starts it for a new frame, and it returns when the queue is empty.
func (p *peer) write() {
	var batch []*live.Frame
	for done := false; !done; clear(batch) {
		batch, done = p.client.Take(batch[:0], batchBytes)
		if len(batch) == 0 && !done {
			return
		}
		if len(batch) > 0 {
			if err := p.wire.writeBatch(p.client, batch); err != nil {
				p.kill()
				close(p.written) // the queue still counts this writer as active, so it starts no other
				return
			}
		}
		if slices.ContainsFunc(batch, func(f *live.Frame) bool { return !f.Quiet() }) {
			p.wrote.Store(true)
		}
	}
	p.wire.bye(p.lastFrame())
	close(p.written)
}

func (p *peer) ended() bool { return p.client.Ended() != "" }

// lastFrame returns the close frame, or nil for a client that has disconnected without one.
func (p *peer) lastFrame() []byte {
	if code := p.client.Ended(); code != live.Left {
		return closeFrame(code)
	}
	return p.answer
}

// end sends the client the reason and closes the socket.
func (p *peer) end(code string) { p.client.End(code) }

func (p *peer) kill() { p.wire.kill() }

// keep runs about once a second.
func (p *peer) keep(now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case p.ended():
		p.keepEnded(now)
	case p.expires.IsZero() && now.Sub(p.opened) > authWithin:
		p.end(live.CodeUnauthenticated)
	case !p.expires.IsZero() && now.Sub(p.expires) > expiryGrace:
		p.end(live.CodeTokenExpired)
	case p.scope != "" && !now.Before(p.expires) && now.Sub(p.renewed) > verifyWithin:
		p.renewed = now
		go p.renew(p.token)
	case p.wire.stuck(now):
		p.end(live.CodeMalformedFrame)
	default:
		p.keepAlive(now)
	}
}

// keepEnded closes the connection of an ended client that does not close it itself.
func (p *peer) keepEnded(now time.Time) {
	if p.ending.IsZero() {
		p.ending = now
	}
	if now.Sub(p.ending) > 2*lastWords {
		p.kill()
	}
}

// keepAlive sends pings and ends the socket if they are not answered, earlier while the client has
// data to read.
func (p *peer) keepAlive(now time.Time) {
	waited, busy := now.Sub(p.pinged), p.wrote.Load()
	switch {
	case p.silent > 0 && busy && waited > busyPongWithin, p.silent > 1 && waited >= pingEvery:
		p.server.countDead()
		p.kill()
	case waited >= pingEvery, p.silent == 0 && busy && waited >= busyPingEvery:
		p.pinged = now
		p.silent++
		p.server.hub.SendCursor(p.client)
		p.client.Send(ws.CompiledPing)
		p.wrote.Store(false)
	}
}

func (s *Server) countDead() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.dead++
}

// allowed counts a frame, and reports whether the client is within its limit.
func (p *peer) allowed() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if second := p.server.now().Unix(); second != p.second {
		p.second, p.frames = second, 0
	}
	p.frames++
	return p.frames <= framesPerSecond
}

func (p *peer) answered() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.silent = 0
}

// message handles a text message from the client.
func (p *peer) message(b []byte) {
	frame, err := live.ParseClientFrame(b)
	if err != nil {
		p.end(errs.CodeOf(err))
		return
	}
	switch frame.Type {
	case live.TypeAuth:
		p.authenticate(frame)
	case live.TypeViewing, live.TypeSelection:
		p.show(frame)
	case live.TypeApplied:
		p.client.Confirm(frame.ID)
	case live.TypeFault:
		p.server.report(p.server.hub.IdentityOf(p.client), frame.Fault)
	}
}

// show tells others where the person is.
func (p *peer) show(frame live.ClientFrame) {
	p.mu.Lock()
	silent := p.scope == apitoken.Read
	p.mu.Unlock()
	switch {
	case silent:
		p.end(live.CodeScope)
	case frame.Type == live.TypeViewing:
		p.openNote(frame.Note)
	default:
		p.server.hub.Select(p.client, frame.Note, frame.Selection)
	}
}

// openNote opens the note for p, and sends p the other viewers, if p may see the note. Otherwise p
// gets no answer, so that it cannot find out whether the note exists.
func (p *peer) openNote(note string) {
	p.server.hub.OpenNote(p.client, note)
	p.mu.Lock()
	token := p.token
	p.mu.Unlock()
	if note == "" || token == "" {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), verifyWithin)
	defer cancel()
	ctx, span := p.server.tracer.Start(telemetry.Routine(ctx), "admit viewer", trace.WithSpanKind(trace.SpanKindServer))
	defer span.End()
	if p.server.authorizer.CanSee(ctx, p.visit, token, note) {
		p.server.hub.ShowViewer(p.client, note)
	}
}

func (p *peer) authenticate(frame live.ClientFrame) {
	ctx, cancel := context.WithTimeout(context.Background(), verifyWithin)
	defer cancel()
	who, err := p.server.authorizer.Verify(ctx, p.visit, frame.Token)
	if err == nil && who.Workspace != p.visit.Workspace {
		err = errs.Unauthenticated(live.CodeWrongWorkspace, "The token belongs to another workspace.")
	}
	if frame.Confirms && who.Scope == "" {
		p.client.OfferConfirmations()
	}
	if err == nil {
		err = p.server.join(ctx, p.client, p.visit, who, frame.Token, frame)
	}
	if err != nil {
		p.end(refusal(err))
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.expires, p.scope, p.token = who.Expires, who.Scope, frame.Token
}

// renew verifies an API token again, because no new one follows it as an access token.
func (p *peer) renew(token string) {
	ctx, cancel := context.WithTimeout(context.Background(), verifyWithin)
	defer cancel()
	who, err := p.server.authorizer.Verify(ctx, p.visit, token)
	switch {
	case err == nil:
		p.mu.Lock()
		defer p.mu.Unlock()
		p.expires = who.Expires
	case errs.KindOf(err) == errs.KindUnauthenticated || errs.KindOf(err) == errs.KindForbidden:
		p.end(refusal(err))
	}
}

// refusal returns the code that tells the client how to react: send a new token, sign in, retry or
// wait.
func refusal(err error) string {
	switch code := errs.CodeOf(err); code {
	case live.CodeSessionEnded, live.CodeTokenExpired, live.CodeWrongWorkspace, live.CodeOtherPerson, live.CodeWorkspaceSuspended,
		live.CodeWorkspaceMoving, live.CodeTokensForbidden, live.CodeScope:
		return code
	}
	if errs.KindOf(err) == errs.KindUnauthenticated {
		return live.CodeUnauthenticated
	}
	return live.CodeUnavailable
}
