package file

import "bytes"

// maxBoxes limits the boxes that are read at one level. A video has a few, or two for each second.
const maxBoxes = 100_000

// anonymiseVideo blanks the boxes with metadata in an MP4 or QuickTime video (ISO/IEC 14496-12), and returns where the
// video ends. Rotation, colours and HDR are described in the tracks, and stay.
func anonymiseVideo(video span) (end int64) { return blankBoxes(video, "") }

// blankBoxes makes a box "free" of each box with metadata, so that all offsets stay.
func blankBoxes(list span, parent string) (end int64) {
	end = list.at
	count := 0
	for name, box := range list.boxes() {
		isName := !bytes.ContainsFunc([]byte(name), func(r rune) bool { return r < ' ' || r > '~' })
		if count++; count > maxBoxes || parent == "" && !isName {
			break
		}
		switch {
		case name == "moov" && parent == "", name == "trak" && parent == "moov":
			blankBoxes(box, name)
		// An editor may have left old metadata in a free box. The "uuid" of a track says that it is a panorama.
		case name == "udta", name == "meta", name == "free", name == "uuid" && parent != "trak":
			list.c.overwrite(end+4, 4, []byte("free"))
			list.c.overwrite(box.at, box.end-box.at, nil)
		}
		end = box.end
	}
	return end
}

// anonymiseAppended anonymises the pictures and videos that a phone has put into a photo: the gain map of HDR, a depth
// map, the motion. Each maker lists them in another way, so they are found by their first bytes.
func anonymiseAppended(s span) {
	var last uint64 // the eight bytes before at
	for at := s.at; at < s.end; {
		piece := s.c.from(at)
		if len(piece) == 0 {
			return
		}
		for _, b := range piece[:min(int64(len(piece)), s.end-at)] {
			last, at = last<<8|uint64(b), at+1
			if startsVideo(last) {
				last, at = 0, max(at, anonymiseVideo(span{s.c, at - 8, s.end}))
				break
			}
			if startsJPEG(last) {
				last, at = 0, max(at, anonymiseSegments(s.c, at-2))
				break
			}
		}
	}
}

// startsVideo reports whether eight bytes are the header of a short box "ftyp".
func startsVideo(last uint64) bool { return last&0xffffff00_ffffffff == 0x66747970 }

// startsJPEG reports whether the last four bytes begin a JPEG picture, with one of the segments that come first.
func startsJPEG(last uint64) bool {
	marker := last & 0xff
	return last&0xffffff00 == 0xffd8ff00 && (marker >= 0xe0 && marker <= 0xe2 || marker == 0xdb)
}
