package httpserver

import (
	"io"
	"sync"

	"github.com/gin-gonic/gin/binding"
	ginjson "github.com/gin-gonic/gin/codec/json"
)

var installOnce sync.Once //nolint:gochecknoglobals // guards gin's own global

// InstallGinCodec makes gin's ShouldBindJSON decode like DecodeJSON. Encoding does not change.
// gin's codec is a global variable, so this affects the whole process: call it once, before
// building routers.
func InstallGinCodec() {
	installOnce.Do(func() {
		ginjson.API = strictCodec{ginjson.API}
		binding.Validator = nil // no type has its tags, but it would look for them in each body
	})
}

type strictCodec struct{ ginjson.Core }

func (strictCodec) NewDecoder(r io.Reader) ginjson.Decoder { return strictDecoder{r} }

type strictDecoder struct{ body io.Reader }

func (d strictDecoder) Decode(v any) error { return DecodeJSON(d.body, v) }

// UseNumber and DisallowUnknownFields implement gin's interface. They do nothing, because
// DecodeJSON is already strict.
func (strictDecoder) UseNumber() {}

func (strictDecoder) DisallowUnknownFields() {}
