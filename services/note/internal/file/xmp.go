package file

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"regexp"
)

// maxXMP is the size of the largest XMP packet that is read. A larger one is blanked.
const maxXMP = 64 << 10

// shownWith matches the names in XMP that a viewer needs for HDR and motion, and those of the packet itself.
var shownWith = regexp.MustCompile(`^(?:x:xmpmeta|G?Camera:(?:MotionPhoto|MicroVideo)\w*|` +
	`(?:rdf|hdrgm|HDRGainMap|HDRToneMap|apdi|G?Container|(?:GContainer)?Item):\w+)$`)

// anonymiseXMP leaves only what shownWith matches of a packet, and fills the rest with spaces. A packet without such
// properties is blanked, and so is one that cannot be read.
func anonymiseXMP(c *content, at, length int64) (isKept bool) {
	if c.isStart && at+length >= c.size {
		return true // its end comes with the next piece
	}
	var kept []byte
	if packet := make([]byte, min(length, maxXMP)); length <= maxXMP && c.read(at, packet) {
		kept = filteredXMP(bytes.TrimRight(packet, "\x00"))
	}
	if kept == nil || int64(len(kept)) > length {
		c.overwrite(at, length, nil)
		return false
	}
	c.overwrite(at, length, append(kept, bytes.Repeat([]byte(" "), int(length)-len(kept))...))
	return true
}

func filteredXMP(packet []byte) []byte {
	var out bytes.Buffer
	in := xml.NewDecoder(bytes.NewReader(packet))
	skipped, isNeeded := 0, false // skipped is the depth in an element that is left out
	for {
		from := in.InputOffset()
		token, err := in.RawToken()
		if errors.Is(err, io.EOF) && isNeeded {
			return out.Bytes()
		}
		if err != nil {
			return nil
		}
		written := packet[from:in.InputOffset()] // empty for the end of <a/>
		switch t := token.(type) {
		case xml.StartElement:
			if skipped > 0 || !shownWith.MatchString(nameOf(t.Name)) {
				skipped++
				continue
			}
			isNeeded = writeStart(&out, t, bytes.HasSuffix(written, []byte("/>"))) || isNeeded
		case xml.EndElement:
			if skipped == 0 {
				out.Write(written)
			}
			skipped = max(skipped-1, 0)
		case xml.CharData:
			if skipped == 0 {
				out.Write(bytes.TrimSpace(written))
			}
		}
	}
}

// writeStart writes a tag with the attributes that stay, and reports whether it has a property.
func writeStart(out *bytes.Buffer, tag xml.StartElement, isEmpty bool) (hasProperty bool) {
	isProperty := func(n xml.Name) bool { return n.Space != "x" && n.Space != "rdf" && n.Space != "xmlns" }
	hasProperty = isProperty(tag.Name)
	out.WriteString("<" + nameOf(tag.Name))
	for _, a := range tag.Attr {
		if a.Name.Space == "xmlns" || shownWith.MatchString(nameOf(a.Name)) {
			hasProperty = hasProperty || isProperty(a.Name)
			out.WriteString(" " + nameOf(a.Name) + `="`)
			_ = xml.EscapeText(out, []byte(a.Value)) // a buffer accepts everything
			out.WriteByte('"')
		}
	}
	if isEmpty {
		out.WriteByte('/')
	}
	out.WriteByte('>')
	return hasProperty
}

func nameOf(n xml.Name) string { return n.Space + ":" + n.Local }
