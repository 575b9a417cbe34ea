package importer

import (
	"bytes"
	"encoding/base64"
	"image"
	"image/jpeg"
	"image/png"
	"slices"
	"testing"
)

func TestAPictureHasTheSizeInWhichItIsShown(t *testing.T) {
	t.Parallel()
	picture := image.NewGray(image.Rect(0, 0, 30, 20))
	var photo, drawing bytes.Buffer
	if err := jpeg.Encode(&photo, picture, nil); err != nil {
		t.Fatal(err)
	}
	if err := png.Encode(&drawing, picture); err != nil {
		t.Fatal(err)
	}
	onItsSide := "\xff\xe1\x00\x22Exif\x00\x00MM\x00\x2a\x00\x00\x00\x08" + "\x00\x01\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00\x00\x00\x00\x00"
	for _, c := range []struct {
		name, want string
		data       []byte
	}{
		{"photo", "30 20", photo.Bytes()},
		{"photo on its side", "20 30", slices.Concat(photo.Bytes()[:2], []byte(onItsSide), photo.Bytes()[2:])},
		{"drawing", "30 20", drawing.Bytes()},
		{"text", "", []byte("text")},
		{"nothing", "", nil},
	} {
		if got := sizeOf(c.data); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

func TestTextIsReadInItsEncoding(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		data, encoding string
		strict         bool
		want           string
	}{
		{"\xef\xbb\xbf\xc3\xa4", "utf-8", true, "ä"},
		{"a\xe4", "utf-8", false, "a\ufffd"},
		{"a\xe4", "utf-8", true, ""},
		{"a\xe4\x80", "windows-1252", false, "aä€"},
		{"\xff\xfe\xe4\x00", "utf-16le", false, "ä"},
		{"\x00\xe4", "utf-16be", false, "ä"},
		{"\xa3\xf3d\x9f", "windows-1250", false, "Łódź"},
		{"\x93\x8c\x8b\x9e", "shift_jis", false, "東京"},
		{"a", "polish", false, ""},
	} {
		got, err := decoded(base64.StdEncoding.EncodeToString([]byte(c.data)), c.encoding, c.strict)
		if got != c.want || (err != nil) != (c.want == "") {
			t.Errorf("%q in %s is %q (%v), want %q", c.data, c.encoding, got, err, c.want)
		}
	}
}
