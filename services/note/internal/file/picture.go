package file

import "crypto/sha256"

// maxPicture is the size of the largest picture that is searched beyond its first piece. All other
// uploads wait meanwhile.
const maxPicture = 64 << 20

// anonymise overwrites what a picture of this media type tells about its making: place, time, camera and
// comments. The way up stays, and so does the length of everything. A second call changes nothing.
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
	}
}

// anonymiseAll anonymises a complete file, whose last piece is not saved yet. Only now is it certain where
// its metadata is: the table of contents may be at the end.
func (f *File) anonymiseAll(last []byte, earlier Pieces) error {
	c := newContent(f.Size, last, earlier)
	anonymise(f.Type, c)
	if err := c.save(); err != nil || !c.changed {
		return err
	}
	h := sha256.New()
	for at := int64(0); at < f.Size; at += PieceSize {
		_, _ = h.Write(c.from(at)) // never fails
	}
	f.Hash = h.Sum(nil)
	return c.err
}
