package file

import (
	"bytes"
	"encoding/binary"
)

const xmpHeader = "http://ns.adobe.com/xap/1.0/\x00"

func anonymiseJPEG(c *content) {
	anonymiseAppended(span{c, anonymiseSegments(c, 2), c.size})
}

// anonymiseSegments goes from segment to segment: marker, length, content. It returns where the picture itself
// begins, which follows the last one.
func anonymiseSegments(c *content, at int64) int64 {
	const (
		app0, app2, app14, app15 = 0xe0, 0xe2, 0xee, 0xef // JFIF; colours and the list of pictures; colours of Adobe
		app1, comment, startScan = 0xe1, 0xfe, 0xda
	)
	header := make([]byte, 4)
	for c.read(at, header) && header[0] == 0xff {
		marker := header[1]
		if marker == 0xff { // filling
			at++
			continue
		}
		length := int64(binary.BigEndian.Uint16(header[2:])) - 2 // it counts its own two bytes
		if marker == startScan || length < 0 {
			break
		}
		at += 4
		if marker == comment || marker > app0 && marker <= app15 && marker != app2 && marker != app14 {
			anonymiseSegment(c, at, length, marker == app1)
		}
		at += length
	}
	return at
}

func anonymiseSegment(c *content, at, length int64, isApp1 bool) {
	segment := make([]byte, length)
	if !c.read(at, segment) && c.isStart {
		return // its end comes with the next piece
	}
	var kept []byte
	switch {
	case bytes.HasPrefix(segment, []byte("AROT\x00")): // Apple's curve for HDR
		return
	case isApp1 && bytes.HasPrefix(segment, []byte(xmpHeader)):
		if anonymiseXMP(c, at+int64(len(xmpHeader)), length-int64(len(xmpHeader))) {
			return
		}
	case isApp1 && bytes.HasPrefix(segment, []byte(exifHeader)):
		kept = append([]byte(exifHeader), exifWith(orientation(segment), segment)...)
	}
	if len(kept) > len(segment) {
		kept = nil
	}
	c.overwrite(at, length, kept)
}
