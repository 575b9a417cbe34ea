package server_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"net/http"
	"slices"
	"testing"

	"noteworks.dev/services/note/internal/file"
)

const place = "52.5200 N 13.4050 E"

func TestAPictureKeepsItsPlaceOnlyOnPurpose(t *testing.T) {
	t.Parallel()
	ann := newWorkspace(t).person("Ann")
	list := notes + "/" + ann.writes("Holiday", "").Id + "/files?name=a.webp"
	// WebP has the place after the picture: here in the second of three pieces.
	pixels := slices.Concat([]byte("VP8 \x00\x00\x04\x00"), noise(file.PieceSize))
	photo := slices.Concat([]byte("RIFF\x00\x00\x00\x00WEBP"), pixels, []byte("EXIF\x13\x00\x00\x00"+place+"\x00"), pixels)
	for query, kept := range map[string]bool{"": false, "&keepMetadata=false": false, "&keepMetadata=true": true} {
		id := newID() // the content follows in a request that does not repeat the choice
		ann.sends("POST", fmt.Sprintf("%s&id=%s&size=%d%s", list, id, len(photo), query), nil).Want(http.StatusCreated)
		for at := 0; at < len(photo); at += file.PieceSize {
			ann.sends("PATCH", fmt.Sprintf("%s%s?offset=%d", files, id, at), photo[at:min(at+file.PieceSize, len(photo))]).Want(http.StatusOK)
		}
		want := photo
		if !kept {
			want = bytes.Replace(photo, []byte(place), make([]byte, len(place)), 1)
		}
		got := ann.do("GET", files+id, nil).Want(http.StatusOK)
		if !bytes.Equal(got.Body, want) || got.Header.Get("ETag") != fmt.Sprintf(`"%x"`, sha256.Sum256(want)) {
			t.Errorf("with %q, the place is at %d, and the ETag is %s", query, bytes.Index(got.Body, []byte(place)), got.Header.Get("ETag"))
		}
	}
	ann.sends("POST", list+"&keepMetadata=perhaps", photo).Want(http.StatusBadRequest)
}
