package file

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"hash/crc32"
	"image"
	"image/color"
	"image/jpeg"
	"image/png"
	"os"
	"slices"
	"testing"

	"noteworks.dev/test/testenv"
)

const secret = "52.5200 N 13.4050 E"

func picture() image.Image {
	p := image.NewRGBA(image.Rect(0, 0, 40, 30))
	for x := range 40 {
		p.Set(x, x%30, color.RGBA{R: uint8(6 * x), A: 255})
	}
	return p
}

// photo is a JPEG file as a phone writes it, turned by a quarter: place and camera in a segment of
// their own, and again in a comment.
func photo(t testing.TB) []byte {
	t.Helper()
	var plain bytes.Buffer
	if err := jpeg.Encode(&plain, picture(), nil); err != nil {
		t.Fatal(err)
	}
	exif := append([]byte(exifHeader+"II\x2a\x00\x08\x00\x00\x00"+"\x02\x00"+ // little-endian, two entries
		"\x0f\x01\x02\x00\x14\x00\x00\x00\x26\x00\x00\x00"+ // the camera
		"\x12\x01\x03\x00\x01\x00\x00\x00\x06\x00\x00\x00"+"\x00\x00\x00\x00"), secret...)
	return slices.Concat(plain.Bytes()[:2], segment(0xe1, exif), segment(0xfe, []byte(secret)), plain.Bytes()[2:])
}

func segment(marker byte, content []byte) []byte {
	return append(binary.BigEndian.AppendUint16([]byte{0xff, marker}, uint16(len(content)+2)), content...)
}

func screenshot(t testing.TB) []byte {
	t.Helper()
	var plain bytes.Buffer
	if err := png.Encode(&plain, picture()); err != nil {
		t.Fatal(err)
	}
	const start = 8 + 25 // signature and header
	return slices.Concat(plain.Bytes()[:start], chunk("tEXt"+"Comment\x00"+secret), plain.Bytes()[start:])
}

// chunk returns a chunk of PNG for a name and its content.
func chunk(text string) []byte {
	length := binary.BigEndian.AppendUint32(nil, uint32(len(text)-4))
	return binary.BigEndian.AppendUint32(append(length, text...), crc32.ChecksumIEEE([]byte(text)))
}

// sample returns a file from cwebp, avifenc or heif-enc, to which exiftool has added the place as Exif and
// XMP.
func sample(t testing.TB, ending string) []byte {
	t.Helper()
	content, err := os.ReadFile("testdata/photo." + ending)
	if err != nil {
		t.Fatal(err)
	}
	return content
}

// saved holds the pieces of a file.
type saved [][]byte

func (s saved) Piece(number int64) ([]byte, error) { return slices.Clone(s[number]), nil }

func (s saved) ReplacePiece(number int64, data []byte) error {
	s[number] = slices.Clone(data)
	return nil
}

// store receives a file piece by piece, and returns its type and what is saved.
func store(t *testing.T, original []byte) (string, []byte) {
	t.Helper()
	f := File{Size: int64(len(original))}
	var pieces saved
	for piece := range slices.Chunk(slices.Clone(original), PieceSize) {
		if err := f.Receive(piece, pieces); err != nil {
			t.Fatal(err)
		}
		pieces = append(pieces, piece)
	}
	stored := slices.Concat(pieces...)
	if sum := sha256.Sum256(stored); len(stored) != len(original) || len(stored) > 0 && !bytes.Equal(f.Hash, sum[:]) {
		t.Errorf("%d of %d bytes are saved, with the hash %x instead of %x", len(stored), len(original), f.Hash, sum)
	}
	return f.Type, stored
}

func TestAPictureLosesWhereItWasTakenButNotWhichWayIsUp(t *testing.T) {
	t.Parallel()
	for name, original := range map[string][]byte{
		"jpeg": photo(t), "png": screenshot(t), "webp": sample(t, "webp"), "avif": sample(t, "avif"), "heic": sample(t, "heic"),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if !bytes.Contains(original, []byte(secret)) {
				t.Fatal("the sample has no place")
			}
			kind, stored := store(t, original)
			if kind != "image/"+name || bytes.Contains(stored, []byte(secret)) {
				t.Errorf("the place is still there, or %s is not its type", kind)
			}
			requireSamePixels(t, original, stored)
		})
	}
	if _, turned := store(t, photo(t)); orientation(turned[6:]) != 6 {
		t.Errorf("the photo is turned by %d instead of 6", orientation(turned[6:]))
	}
}

func TestMetadataIsFoundWhereverThePiecesEnd(t *testing.T) {
	t.Parallel()
	jpg, shot := photo(t), screenshot(t)
	for name, after := range map[string]func(n int) []byte{ // about n bytes come before the place
		"jpeg": func(n int) []byte {
			colours := bytes.Repeat(segment(0xe2, make([]byte, 996)), n/1000)
			return slices.Concat(jpg[:2], colours, segment(0xe2, make([]byte, n%1000)), jpg[2:])
		},
		"png": func(n int) []byte { return slices.Concat(shot[:33], chunk("fiLl"+string(make([]byte, n))), shot[33:]) },
		"webp": func(n int) []byte {
			n -= n % 2
			return slices.Concat(webP()[:12], binary.LittleEndian.AppendUint32([]byte("VP8 "), uint32(n)), make([]byte, n), webP()[12:])
		},
		"heic with its list first": func(n int) []byte { return heic(n, true) },
		"heic with its list last":  func(n int) []byte { return heic(n, false) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for i := range testenv.Size(t, 25, 250) { // the first piece is also searched alone
				original := after((1+i%2)*PieceSize + 10 - i)
				at := bytes.Index(original, []byte(secret))
				_, stored := store(t, original)
				if !bytes.Equal(stored[at:][:len(secret)], make([]byte, len(secret))) {
					t.Fatalf("at %d there is still %q", at, stored[at:][:len(secret)])
				}
				if pixels := []byte("pixels"); bytes.Count(stored, pixels) != bytes.Count(original, pixels) {
					t.Fatalf("with the place at %d, the picture is damaged", at)
				}
				requireSamePixels(t, original, stored)
			}
		})
	}
}

// heic returns a file with two items: a picture of more than n bytes, and then Exif.
func heic(n int, listFirst bool) []byte {
	number := func(n int) string { return string(binary.BigEndian.AppendUint32(nil, uint32(n))) }
	box := func(name, content string) string { return number(8+len(content)) + name + content }
	item := func(id, kind string) string { return box("infe", "\x02\x00\x00\x00"+id+"\x00\x00"+kind+"\x00") }
	extent := func(id string, at, length int) string { // in this file, one extent
		return id + "\x00\x00" + "\x00\x00" + "\x00\x01" + number(at) + number(length)
	}
	pixels, exif := "pixels"+string(make([]byte, n))+"pixels", number(6)+exifHeader+"MM\x00\x2a"+secret
	meta := func(at int) string {
		return box("meta", number(0)+box("iinf", number(0)+"\x00\x02"+item("\x00\x01", "hvc1")+item("\x00\x02", "Exif"))+
			box("iloc", "\x01\x00\x00\x00"+"\x44\x00"+"\x00\x02"+extent("\x00\x01", at, len(pixels))+extent("\x00\x02", at+len(pixels), len(exif))))
	}
	kind, data := box("ftyp", "heic"+number(0)), box("mdat", pixels+exif+"pixels")
	if listFirst {
		return []byte(kind + meta(len(kind)+len(meta(0))+8) + data)
	}
	return []byte(kind + data + meta(len(kind)+8))
}

// webP is a file without a picture.
func webP() []byte {
	return []byte("RIFF\x2c\x00\x00\x00WEBPVP8X\x01\x00\x00\x00\x00\x00EXIF\x13\x00\x00\x00" + secret + "\x00")
}

func requireSamePixels(t *testing.T, before, after []byte) {
	t.Helper()
	want, _, err := image.Decode(bytes.NewReader(before))
	if err != nil {
		return // not a whole picture
	}
	got, _, err := image.Decode(bytes.NewReader(after))
	if err != nil {
		t.Fatalf("it cannot be shown any more: %v", err)
	}
	b := want.Bounds()
	for x := b.Min.X; x < b.Max.X; x++ {
		for y := b.Min.Y; y < b.Max.Y; y++ {
			if got.At(x, y) != want.At(x, y) {
				t.Fatalf("the pixel %d, %d differs", x, y)
			}
		}
	}
}

// FuzzAnonymise: whatever a file is, it keeps its length, and a picture its pixels.
func FuzzAnonymise(f *testing.F) {
	for _, seed := range [][]byte{photo(f), screenshot(f), webP(), heic(1, true), heic(1, false), sample(f, "avif"), []byte("\xff\xd8\xff\xe1"), []byte("\xff\xd8\xff\xff\xff\xff"), nil} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, original []byte) {
		if c, _, err := image.DecodeConfig(bytes.NewReader(original)); err == nil && c.Width*c.Height > 1<<14 {
			return // it would take too long
		}
		_, stored := store(t, original)
		requireSamePixels(t, original, stored)
	})
}
