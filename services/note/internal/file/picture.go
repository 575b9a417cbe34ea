package file

import (
	"crypto/sha256"
	"strings"
)

// maxPicture is the size of the largest picture that is searched beyond its first piece. All other
// uploads wait meanwhile.
const maxPicture = 64 << 20

// anonymise overwrites what a picture or a video of this media type tells about its making: place, camera and
// comments. The way up, motion and HDR stay, and so does the length of everything. A second call changes nothing.
func anonymise(mediaType string, c *content) {
	switch mediaType {
	case "image/jpeg":
		anonymiseJPEG(c)
	case "image/png":
		anonymisePNG(c)
	case "image/webp":
		anonymiseWebP(c)
	case "image/avif", "image/heic":
		anonymiseHEIF(c)
	case "video/mp4", "video/quicktime":
		anonymiseVideo(span{c, 0, c.size})
	}
}

// isSearchedWhole reports whether anonymiseAll follows the first piece. Of a video, it reads only the headers.
func (f *File) isSearchedWhole() bool {
	return !f.KeepMetadata && f.Size > PieceSize && (f.Size <= maxPicture || strings.HasPrefix(f.Type, "video/"))
}

// anonymiseAll anonymises a complete file, whose last piece is not saved yet. Only now is it certain where
// its metadata is: the table of contents may be at the end. It returns the file's hash if an earlier piece has changed.
func (f *File) anonymiseAll(last []byte, earlier Pieces) (hash []byte, _ error) {
	c := newContent(f.Size, last, earlier)
	anonymise(f.Type, c)
	if err := c.save(); err != nil || !c.changed {
		return nil, err
	}
	h := sha256.New()
	for at := int64(0); at < f.Size; at += PieceSize {
		_, _ = h.Write(c.from(at)) // never fails
	}
	return h.Sum(nil), c.err
}
