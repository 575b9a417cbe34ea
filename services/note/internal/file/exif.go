package file

import (
	"bytes"
	"encoding/binary"
	"slices"
)

const exifHeader = "Exif\x00\x00"

// orientation returns how the picture of this Exif segment is turned, from 1 (not at all) to 8.
func orientation(segment []byte) uint16 {
	const tag, entrySize = 0x0112, 12
	tiff, ok := bytes.CutPrefix(segment, []byte(exifHeader))
	if !ok || len(tiff) < 8 {
		return 1
	}
	var order binary.ByteOrder = binary.BigEndian
	if tiff[0] == 'I' {
		order = binary.LittleEndian
	}
	at := uint64(order.Uint32(tiff[4:]))
	if at+2 > uint64(len(tiff)) {
		return 1
	}
	entries := tiff[at+2:]
	for range order.Uint16(tiff[at:]) {
		if len(entries) < entrySize {
			break
		}
		if order.Uint16(entries) == tag {
			if up := order.Uint16(entries[8:]); up >= 1 && up <= 8 {
				return up
			}
			break
		}
		entries = entries[entrySize:]
	}
	return 1
}

// exifWith returns TIFF data with nothing but the orientation and Apple's values for HDR from an earlier one.
func exifWith(up uint16, earlier []byte) []byte {
	const (
		orientation, exifList, makerNote = 0x0112, 0x8769, 0x927c
		short, long, undefined           = 3, 4, 7
		header                           = "MM\x00\x2a\x00\x00\x00\x08" // big-endian, the list begins at 8
		secondList, afterLists           = 38, 56
	)
	turn := entry{orientation, short, 1, uint32(up) << 16}
	hdr := appleHDR(earlier)
	if hdr == nil {
		return appendList([]byte(header), turn)
	}
	tiff := appendList([]byte(header), turn, entry{exifList, long, 1, secondList})
	tiff = appendList(tiff, entry{makerNote, undefined, uint32(len(hdr)), afterLists}) //nolint:gosec // a few bytes
	return append(tiff, hdr...)
}

// entry is one of a list in TIFF. Value is an offset if the values have more than four bytes.
type entry struct {
	Tag, Type    uint16
	Count, Value uint32
}

func appendList(to []byte, entries ...entry) []byte {
	to = binary.BigEndian.AppendUint16(to, uint16(len(entries))) //nolint:gosec // one or two
	to, _ = binary.Append(to, binary.BigEndian, entries)         // they have a fixed size
	return append(to, 0, 0, 0, 0)                                // no other list follows
}

// appleHDR returns an iPhone's maker note with only the two fractions that say how bright its gain map is, or nil.
func appleHDR(exif []byte) []byte {
	const header, headroom, gain, fraction, afterList = "Apple iOS\x00\x00\x01MM", 33, 48, 10, 44
	at := bytes.Index(exif, []byte(header))
	if at < 0 || len(exif) < at+len(header)+2 {
		return nil
	}
	note := exif[at:]
	entries := make([]entry, binary.BigEndian.Uint16(note[len(header):]))
	if _, err := binary.Decode(note[len(header)+2:], binary.BigEndian, entries); err != nil {
		return nil
	}
	var values []byte
	for _, tag := range []uint16{headroom, gain} {
		i := slices.IndexFunc(entries, func(e entry) bool { return e.Tag == tag && e.Type == fraction })
		if i < 0 || int(entries[i].Value)+8 > len(note) {
			return nil
		}
		values = append(values, note[entries[i].Value:][:8]...)
	}
	kept := []entry{{headroom, fraction, 1, afterList}, {gain, fraction, 1, afterList + 8}}
	return append(appendList([]byte(header), kept...), values...)
}
