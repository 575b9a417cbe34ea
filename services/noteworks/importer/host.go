package importer

import (
	"context"
	"crypto/md5" //nolint:gosec // Evernote names files by it
	"encoding/base64"
	"encoding/hex"
	"errors"
	"net/http"
	"time"
)

// host is what the script sees of this program. web/src/command/host.ts declares the same functions.
type host struct {
	ctx     context.Context //nolint:containedctx // the engine hands none on
	to      Target
	files   *files
	client  *http.Client
	answers chan answer
	pending int

	ended           bool
	result, failure string
}

// answer is what the script waits for.
type answer struct {
	id   int64
	text string
	// limited asks to call the script's function of this name first, and to end it if it takes too long.
	limited bool
}

// noteTimeout is how long the conversion of one note may take under Node.js, as in a browser.
const noteTimeout = 20 * time.Second

// ErrStopped means that the context ended first.
var ErrStopped = errors.New("stopped before the end; the command can be repeated")

// functions are those that the script calls.
func (h *host) functions() map[string]func(args []any) (any, error) {
	return map[string]func([]any) (any, error){
		"hostRead": func(args []any) (any, error) {
			return encoded(h.files.read(int(whole(args[0])), whole(args[1]), whole(args[2])))
		},
		"hostUnpack": func(args []any) (any, error) {
			return h.files.unpack(int(whole(args[0])), whole(args[1]), whole(args[2]), whole(args[3]), whole(args[4]))
		},
		"hostGunzip": func(args []any) (any, error) {
			return h.files.gunzip(h.ctx, int(whole(args[0])), whole(args[1]), whole(args[2]), whole(args[3]))
		},
		"hostDecode": func(args []any) (any, error) {
			return decoded(text(args[0]), text(args[1]), args[2] == true)
		},
		"hostEncode": func(args []any) (any, error) { return encoded([]byte(text(args[0])), nil) },
		"hostMD5": func(args []any) (any, error) {
			data, err := base64.StdEncoding.DecodeString(text(args[0]))
			sum := md5.Sum(data) //nolint:gosec // Evernote names files by it
			return hex.EncodeToString(sum[:]), err
		},
		"hostPicture": func(args []any) (any, error) {
			data, err := base64.StdEncoding.DecodeString(text(args[0]))
			return sizeOf(data), err
		},
		"hostSend": func(args []any) (any, error) {
			id, request, body := whole(args[0]), text(args[1]), text(args[2])
			h.later(id, func() string { return h.send(request, body) })
			return nil, nil
		},
		"hostWait": func(args []any) (any, error) {
			pause := time.Duration(whole(args[1])) * time.Millisecond
			h.later(whole(args[0]), func() string {
				select {
				case <-time.After(pause):
				case <-h.ctx.Done():
				}
				return ""
			})
			return nil, nil
		},
		"hostLimit": func(args []any) (any, error) {
			id := whole(args[0])
			h.pending++
			go func() { h.answers <- answer{id: id, limited: true} }()
			return nil, nil
		},
		"hostProgress": func(args []any) (any, error) {
			h.to.Progress(text(args[0]), number(args[1]))
			return nil, nil
		},
		"hostWarn": func(args []any) (any, error) {
			h.to.Warn(text(args[0]))
			return nil, nil
		},
		"hostEnd": func(args []any) (any, error) {
			h.ended, h.result, h.failure = true, text(args[0]), text(args[1])
			return nil, nil
		},
	}
}

// later runs f beside the script, which only one goroutine may run.
func (h *host) later(id int64, f func() string) {
	h.pending++
	go func() { h.answers <- answer{id: id, text: f()} }()
}

// next waits for something that the script waits for.
func (h *host) next() (answer, error) {
	if h.pending == 0 {
		return answer{}, errors.New("it waits for nothing")
	}
	h.pending--
	return <-h.answers, h.ctx.Err()
}

// drain waits for what still runs beside the script.
func (h *host) drain() {
	for ; h.pending > 0; h.pending-- {
		<-h.answers
	}
}

func encoded(data []byte, err error) (any, error) {
	return base64.StdEncoding.EncodeToString(data), err
}

func text(a any) string {
	s, _ := a.(string)
	return s
}

// whole returns a number of the script, which the engine hands over as an int if it is small.
func whole(n any) int64 { return int64(number(n)) }

func number(n any) float64 {
	switch n := n.(type) {
	case int:
		return float64(n)
	case int32:
		return float64(n)
	case int64:
		return float64(n)
	case float64:
		return n
	}
	return 0
}
