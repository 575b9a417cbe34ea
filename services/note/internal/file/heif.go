package file

import (
	"cmp"
	"encoding/binary"
	"iter"
	"math"
	"slices"
)

// emptyExif is an Exif item without entries: where its header is, the header, and an empty list. Some
// readers refuse a picture whose item has only zeros.
const emptyExif = "\x00\x00\x00\x00" + "MM\x00\x2a\x00\x00\x00\x08"

// maxParts limits the parts of metadata that are overwritten. Cameras write a few.
const maxParts = 10_000

// anonymiseHEIF overwrites the Exif and XMP items of an HEIC or AVIF file (ISO/IEC 23008-12). Its box
// "meta" lists them, before or after their content. The way up is a property of the picture, not in them.
func anonymiseHEIF(c *content) {
	meta := (&span{c, 0, c.size}).box("meta")
	meta.number(4) // version and flags
	parts := locate(meta.box("iloc"), meta.box("idat"), metadataItems(meta.box("iinf")))
	slices.SortFunc(parts, func(a, b part) int { return cmp.Compare(a.at, b.at) })
	done := int64(0) // each byte is written once, also if items overlap
	for _, p := range parts {
		from := max(p.at, done)
		p.anonymise(c, from)
		done = max(done, p.end)
	}
	for name, box := range (&span{c, 0, c.size}).boxes() {
		switch name {
		case "mpvd", "sefd": // the motion, by Google and by Samsung
			anonymiseAppended(box)
		case "moov":
			blankBoxes(box, name)
		}
	}
}

// anonymise overwrites the part from a place on.
func (p part) anonymise(c *content, from int64) {
	length, kept := p.end-from, []byte(p.start)
	switch {
	case length <= 0 || c.isStart && p.end == c.size: // its end may come with the next piece
		return
	case p.start == "":
		anonymiseXMP(c, from, length)
		return
	}
	exif := make([]byte, min(length, maxXMP))
	if c.read(from, exif) && appleHDR(exif) != nil {
		kept = append(make([]byte, 4), exifWith(1, exif)...)
	}
	c.overwrite(from, length, kept)
}

// metadataItems reads the box "iinf". It returns what each item of metadata is to begin with, by its id.
func metadataItems(list span) map[uint64]string {
	if version := list.number(4) >> 24; version == 0 {
		list.number(2) // how many
	} else {
		list.number(4)
	}
	items := map[uint64]string{}
	for name, item := range list.boxes() {
		version := item.number(4) >> 24
		if name != "infe" || version < 2 || len(items) == maxParts {
			continue
		}
		id := item.id(version > 2)
		item.number(2) // protection
		switch item.name() {
		case "Exif":
			items[id] = emptyExif
		case "mime": // XMP
			items[id] = ""
		}
	}
	return items
}

// part is an extent of an item, and what it is to begin with.
type part struct {
	at, end int64
	start   string
}

// locate reads the box "iloc", and returns the parts of these items. They are in the file or in the box
// "idat".
func locate(list, idat span, items map[uint64]string) (parts []part) {
	const inFile, inIdat = 0, 1
	version, sizes := list.number(4)>>24, list.number(2)
	offsetSize, lengthSize, baseSize, indexSize := sizes>>12, sizes>>8&15, sizes>>4&15, sizes&15
	if version == 0 {
		indexSize = 0
	}
	for n := list.id(version > 1); n > 0 && list.more(); n-- {
		start, wanted := items[list.id(version > 1)]
		method := uint64(inFile)
		if version > 0 {
			method = list.number(2) & 15
		}
		source := span{at: 0, end: list.c.size}
		if method == inIdat {
			source = idat
		}
		elsewhere := list.number(2) != 0 || method > inIdat // in another file or item
		base, extents := list.number(baseSize), list.number(2)
		if !wanted || elsewhere {
			list.skip(extents * (indexSize + offsetSize + lengthSize))
			continue
		}
		for ; extents > 0 && len(parts) < maxParts; extents-- {
			list.skip(indexSize)
			extent := source
			extent.skip(base + list.number(offsetSize))
			extent = extent.take(list.number(lengthSize))
			parts, start = append(parts, part{extent.at, extent.end, start}), ""
		}
	}
	return parts
}

// span reads a part of a file from its beginning. What is beyond its end reads as 0.
type span struct {
	c       *content
	at, end int64
}

func (s *span) more() bool { return s.at < s.end }

func (s *span) skip(n uint64) {
	s.at += int64(min(n, uint64(s.end-s.at))) //nolint:gosec // at is never after end
}

// take returns the next n bytes.
func (s *span) take(n uint64) span {
	from := s.at
	s.skip(n)
	return span{s.c, from, s.at}
}

// number reads a big-endian number of up to 15 bytes.
func (s *span) number(size uint64) (n uint64) {
	var room [15]byte
	from := s.at
	if s.skip(size); !s.c.read(from, room[:s.at-from]) {
		s.at = s.end
	}
	for _, b := range room[:size] {
		n = n<<8 | uint64(b)
	}
	return n
}

func (s *span) id(long bool) uint64 {
	if long {
		return s.number(4)
	}
	return s.number(2)
}

func (s *span) name() string {
	return string(binary.BigEndian.AppendUint64(nil, s.number(4))[4:])
}

// boxes returns the name and the content of each box in s: length, name, a long length if the first one is
// 1, content.
func (s *span) boxes() iter.Seq2[string, span] {
	return func(yield func(string, span) bool) {
		for rest := *s; rest.more(); {
			header := rest
			length, name := header.number(4), header.name()
			switch length {
			case 0: // up to the end
				length = math.MaxUint64
			case 1:
				length = header.number(8)
			}
			box := rest.take(length)
			if box.end < header.at || !yield(name, span{s.c, header.at, box.end}) {
				return
			}
		}
	}
}

// box returns the content of the first box with this name, which is empty if there is none.
func (s *span) box(wanted string) span {
	for name, box := range s.boxes() {
		if name == wanted {
			return box
		}
	}
	return span{c: s.c}
}
