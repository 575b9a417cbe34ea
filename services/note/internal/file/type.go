package file

import (
	"net/http"
	"regexp"
	"strings"
)

// svg matches the beginning of a drawing: its first element, after declarations and comments.
var svg = regexp.MustCompile(`(?s)^\x{feff}?(?:\s|<\?.*?\?>|<!--.*?-->|<!DOCTYPE[^>[]*(?:\[.*?\])?\s*>)*<svg[\s>/]`)

// typeOf returns the media type of a file that begins with head. It adds to the types of the standard
// library those that browsers show or play.
func typeOf(head []byte) string {
	if len(head) >= 12 && string(head[4:8]) == "ftyp" {
		switch string(head[8:12]) {
		case "avif", "avis":
			return "image/avif"
		case "heic", "heix", "heim", "heis", "hevc", "mif1", "msf1":
			return "image/heic"
		case "M4A ", "M4B ":
			return "audio/mp4"
		case "qt  ":
			return "video/quicktime"
		case "isom", "iso2", "iso4", "iso5", "iso6", "avc1", "M4V ", "MSNV", "XAVC", "3gp4", "3gp5", "3gp6", "3g2a":
			return "video/mp4"
		}
	}
	const maxProlog, plainText = 8 << 10, "text/plain; charset=utf-8"
	found := http.DetectContentType(head)
	switch start := string(head[:min(len(head), 4)]); {
	case strings.HasPrefix(found, "text/") && svg.Match(head[:min(len(head), maxProlog)]):
		return "image/svg+xml"
	case (found == "image/bmp" || found == "audio/mpeg") && http.DetectContentType(head[1:]) == plainText:
		return plainText // such as "BMI,Name" or "ID3,Name"
	case start == "fLaC":
		return "audio/flac"
	case len(start) == 4 && start[0] == 0xff && start[1]&0xe6 == 0xe2: // a frame of layer III, without a tag before it
		return "audio/mpeg"
	}
	return found
}
