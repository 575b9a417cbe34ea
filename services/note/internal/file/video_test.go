package file

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"
	"testing"
)

func boxOf(name string, parts ...string) string {
	content := strings.Join(parts, "")
	return string(binary.BigEndian.AppendUint32(nil, uint32(8+len(content)))) + name + content
}

// frames look like the start of a photo, as those of a video may by chance.
const frames = "\xff\xd8\xff\xe1\x00\x10 the frames of the video"

// video has the place where Android, Apple and Adobe write it, after so many bytes of frames and before 300 others.
func video(brand string, bytes int) string {
	track := boxOf("trak", boxOf("mdia", "colours"), boxOf("meta", secret))
	return boxOf("ftyp", brand, "\x00\x00\x00\x00") + boxOf("mdat", frames, strings.Repeat("x", bytes)) +
		boxOf("moov", boxOf("udta", boxOf("\xa9xyz", secret)), boxOf("meta", secret), track) + boxOf("uuid", secret) +
		boxOf("mdat", strings.Repeat("x", 300))
}

func requireOnly(t *testing.T, stored []byte, kept ...string) {
	t.Helper()
	if bytes.Contains(stored, []byte(secret)) {
		t.Error("it has its place")
	}
	for _, part := range kept {
		if !bytes.Contains(stored, []byte(part)) {
			t.Errorf("it has lost %q", part)
		}
	}
}

func TestAVideoLosesItsPlaceWhereverThePiecesEnd(t *testing.T) {
	t.Parallel()
	for _, brand := range []string{"isom", "qt  ", "3gp4"} {
		for size := PieceSize - 550; size < PieceSize; size += 13 {
			_, stored := store(t, []byte(video(brand, size)))
			requireOnly(t, stored, frames, "colours")
		}
	}
	_, stored := store(t, []byte(video("isom", maxPicture)))
	requireOnly(t, stored, frames, "colours")
}

func xmp(attributes, elements string) []byte {
	return segment(0xe1, []byte(xmpHeader+`<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF><rdf:Description `+
		`exif:GPSLatitude="`+secret+`" `+attributes+`><photoshop:City><rdf:li>`+secret+`</rdf:li></photoshop:City>`+
		elements+`</rdf:Description></rdf:RDF></x:xmpmeta>`))
}

func TestAPhotoLosesItsPlaceAndKeepsItsMotionAndHDR(t *testing.T) {
	t.Parallel()
	const motion, item, boost = `GCamera:MotionPhoto="1"`, `<Container:Item Item:Length="9"/>`, `hdrgm:GainMapMax="2"`
	plain := photo(t)
	gainMap := slices.Concat(plain[:2], xmp(boost, ""), plain[2:])
	for _, size := range []int{0, 2 * PieceSize} {
		still := slices.Concat(plain[:2], xmp(motion, item), plain[2:], gainMap)
		_, stored := store(t, append(still, video("mp42", size)...))
		requireOnly(t, stored, motion, item, boost, frames, "colours")

		_, stored = store(t, append(sample(t, "heic"), boxOf("mpvd", video("mp42", size))...))
		requireOnly(t, stored, frames, "colours")
	}
}

func TestAPhotoOfAnIPhoneKeepsHowBrightItIs(t *testing.T) {
	t.Parallel()
	const values = "headroomthe gain"
	note := appendList([]byte("Apple iOS\x00\x00\x01MM"),
		entry{1, 2, 19, 72}, entry{33, 10, 1, 56}, entry{48, 10, 1, 64})
	exif := slices.Concat([]byte(exifHeader), make([]byte, 60), note, []byte(values+secret))
	plain := photo(t)
	_, stored := store(t, slices.Concat(plain[:2], segment(0xe1, exif), plain[2:]))
	requireOnly(t, stored, values)
}
