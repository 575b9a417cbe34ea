package importer

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"unicode/utf8"

	"github.com/bep/imagemeta"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
)

var errEncoding = errors.New("the text is not in this encoding")

// decoded returns the text that the base64 data is in an encoding, without a byte order mark.
func decoded(data, name string, strict bool) (string, error) {
	raw, err := base64.StdEncoding.DecodeString(data)
	if err != nil {
		return "", errEncoding
	}
	switch name {
	case "utf-8":
		if strict && !utf8.Valid(raw) {
			err = errEncoding
		}
	case "base64": // what atob returns
		raw, err = charmap.ISO8859_1.NewDecoder().Bytes(raw)
	default:
		raw, err = toUTF8(raw, name)
	}
	if err != nil {
		return "", errEncoding
	}
	return strings.ToValidUTF8(strings.TrimPrefix(string(raw), "\ufeff"), "\ufffd"), nil
}

func toUTF8(raw []byte, name string) ([]byte, error) {
	from, err := htmlindex.Get(name)
	if err != nil {
		return nil, err
	}
	return from.NewDecoder().Bytes(raw)
}

// EncodingName returns the name that browsers have for an encoding, such as windows-1250 for cp1250.
func EncodingName(label string) (name string, known bool) {
	found, err := htmlindex.Get(label)
	if err != nil {
		return "", false
	}
	name, err = htmlindex.Name(found)
	return name, err == nil && name != "replacement" // that one reads nothing
}

// sizeOf returns the width and height of the picture that begins with data, as it is shown; empty if
// it is none.
func sizeOf(data []byte) string {
	kind := http.DetectContentType(data)
	if bytes.HasPrefix(data[min(len(data), 4):], []byte("ftypavif")) { // behind the length of the first part
		kind = "image/avif"
	}
	format, known := map[string]imagemeta.ImageFormat{
		"image/avif": imagemeta.AVIF, "image/gif": imagemeta.GIF, "image/jpeg": imagemeta.JPEG, "image/png": imagemeta.PNG, "image/webp": imagemeta.WebP,
	}[kind]
	if !known {
		return ""
	}
	turned := false
	found, err := imagemeta.Decode(imagemeta.Options{
		R:           bytes.NewReader(data),
		ImageFormat: format,
		Sources:     imagemeta.CONFIG | imagemeta.EXIF,
		HandleTag: func(tag imagemeta.TagInfo) error {
			if up, is := tag.Value.(uint16); is && tag.Tag == "Orientation" {
				turned = up >= 5 // on its side
			}
			return nil
		},
	})
	size := found.ImageConfig
	if size.Width == 0 && err != nil {
		return ""
	}
	if turned {
		size.Width, size.Height = size.Height, size.Width
	}
	return fmt.Sprintf("%d %d", size.Width, size.Height)
}
