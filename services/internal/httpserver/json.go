package httpserver

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"io"
	"math"
	"net/http"
	"reflect"
	"strconv"
	"strings"

	"noteworks.dev/services/internal/errs"
)

const (
	maxDepth = 32
	// hardLimit applies if a caller did not limit the reader. Server limits every body far below
	// it.
	hardLimit = 16 << 20
)

// DecodeJSON reads exactly one JSON value from body into the value that into points to. It is
// strict: it rejects unknown and duplicate members, null anywhere, invalid UTF-8 and lone
// surrogates, NUL in a string, a byte order mark, more than 32 levels, anything after the value,
// and names in another case. The error is errs.Invalid "invalid-json" ("unknown-field" for the
// first) with the path of the field. A body over the server's limit is errs.TooLarge
// "body-too-large".
//
// A member of the type jsontext.Value may be null, which then means something else than leaving it out.
//
// After an error, into may be partly filled.
func DecodeJSON(body io.Reader, into any) error {
	text, err := ReadBody(body)
	if err != nil {
		return err
	}
	if err := inspect(text, into); err != nil {
		return err
	}
	if err := json.Unmarshal(text, into, json.RejectUnknownMembers(true)); err != nil {
		return refusedJSON(err)
	}
	return nil
}

// ReceiveBody returns a whole body, without looking at it.
func ReceiveBody(body io.Reader) ([]byte, error) {
	text, err := io.ReadAll(io.LimitReader(body, hardLimit+1))
	var over *http.MaxBytesError
	switch {
	case errors.As(err, &over):
		return nil, bodyTooLarge(over.Limit)
	case err != nil:
		return nil, errs.Invalid("invalid-json", "The body ended before it was complete.").WithCause(err)
	case len(text) > hardLimit:
		return nil, bodyTooLarge(hardLimit)
	}
	return text, nil
}

// ReadBody returns a body that is to be JSON, for a protocol that is less strict than DecodeJSON.
func ReadBody(body io.Reader) ([]byte, error) {
	text, err := ReceiveBody(body)
	switch {
	case err != nil:
		return nil, err
	case len(bytes.TrimSpace(text)) == 0:
		return nil, errs.Invalid("invalid-json", "The body is empty. It should be JSON.")
	case bytes.HasPrefix(text, []byte("\xef\xbb\xbf")):
		return nil, errs.Invalid("invalid-json", "The body begins with a byte order mark.")
	}
	return text, nil
}

// inspect checks text token by token for invalid JSON that decoding into a Go type would accept.
func inspect(text []byte, into any) error {
	dec := jsontext.NewDecoder(bytes.NewBuffer(text)) // it reads a Buffer in place
	for {
		token, err := dec.ReadToken()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return refusedJSON(err)
		}
		if err := acceptable(dec, token, into); err != nil {
			return err
		}
		if dec.StackDepth() == 0 {
			return onlyOne(dec)
		}
	}
}

func acceptable(dec *jsontext.Decoder, token jsontext.Token, into any) error {
	switch {
	case dec.StackDepth() > maxDepth:
		return errs.Invalid("invalid-json", "The body is nested more than %d levels deep.", maxDepth)
	case token.Kind() == 'n' && !mayBeNull(into, dec.StackPointer()):
		return errs.Invalid("invalid-json", "null is not allowed here. Leave the field out.").WithField(path(dec.StackPointer()))
	case token.Kind() == '"' && strings.ContainsRune(token.String(), 0):
		return errs.Invalid("invalid-json", "A text must not contain the NUL character.").WithField(path(dec.StackPointer()))
	case token.Kind() == '0' && math.IsInf(number(token), 0):
		return errs.Invalid("invalid-json", "The number is too large.").WithField(path(dec.StackPointer()))
	}
	return nil
}

func mayBeNull(into any, at jsontext.Pointer) bool {
	t := reflect.TypeOf(into)
	if t == nil || t.Kind() != reflect.Pointer || t.Elem().Kind() != reflect.Struct {
		return false
	}
	for field := range t.Elem().Fields() {
		if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); string(at) == "/"+name {
			return field.Type == reflect.TypeFor[jsontext.Value]()
		}
	}
	return false
}

// number returns the token's value, or infinity if it exceeds float64.
func number(token jsontext.Token) float64 {
	f, err := strconv.ParseFloat(token.String(), 64)
	if err != nil {
		return math.Inf(1)
	}
	return f
}

func onlyOne(dec *jsontext.Decoder) error {
	if _, err := dec.ReadToken(); !errors.Is(err, io.EOF) {
		return errs.Invalid("invalid-json", "The body continues after the JSON value.")
	}
	return nil
}

// refusedJSON translates the library's error into one without Go types.
func refusedJSON(err error) error {
	var semantic *json.SemanticError
	var syntactic *jsontext.SyntacticError
	switch {
	case errors.As(err, &syntactic):
		return refusedSyntax(syntactic, err)
	case errors.As(err, &semantic):
		return refusedMeaning(semantic, err)
	}
	return errs.Invalid("invalid-json", "The body is not JSON.").WithCause(err)
}

func refusedSyntax(found *jsontext.SyntacticError, cause error) error {
	field := path(found.JSONPointer)
	detail := "The body is not valid JSON, at byte " + strconv.FormatInt(found.ByteOffset, 10) + "."
	switch {
	case errors.Is(found, jsontext.ErrDuplicateName):
		detail = "The field is given twice."
	case errors.Is(found, io.ErrUnexpectedEOF):
		detail = "The body ends in the middle."
	default:
		field = ""
	}
	return errs.Invalid("invalid-json", "%s", detail).WithField(field).WithCause(cause)
}

func refusedMeaning(found *json.SemanticError, cause error) error {
	field := path(found.JSONPointer)
	if errors.Is(found, json.ErrUnknownName) {
		return errs.Invalid("unknown-field", "There is no such field.").WithField(field).WithCause(cause)
	}
	return errs.Invalid("invalid-json", "The value should be %s.", wanted(found.GoType)).WithField(field).WithCause(cause)
}

// wanted describes a Go type for callers.
func wanted(t reflect.Type) string {
	if t == nil {
		return "something else"
	}
	switch t.Kind() {
	case reflect.Pointer:
		return wanted(t.Elem())
	case reflect.Bool:
		return "true or false"
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return "a whole number in range"
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return "a whole number in range, not negative"
	case reflect.Float32, reflect.Float64:
		return "a number"
	case reflect.String:
		return "a text"
	case reflect.Slice, reflect.Array:
		return "a list"
	case reflect.Struct, reflect.Map:
		if t.PkgPath() == "time" {
			return "a time such as 2006-01-02T15:04:05Z"
		}
		return "an object"
	}
	return "something else"
}

// path converts a JSON pointer to the usual field syntax: /tags/3 becomes tags[3]. A pointer does
// not distinguish an index from a numeric member name; both lead to the place. Names are cut off
// after 200 bytes, because callers can invent them.
func path(p jsontext.Pointer) string {
	var b strings.Builder
	for token := range p.Tokens() {
		switch _, err := strconv.ParseUint(token, 10, 31); {
		case err == nil:
			b.WriteString("[" + token + "]")
		case b.Len() > 0:
			b.WriteString("." + token)
		default:
			b.WriteString(token)
		}
		if b.Len() > 200 {
			return strings.ToValidUTF8(b.String()[:200], "") + "…"
		}
	}
	return b.String()
}
