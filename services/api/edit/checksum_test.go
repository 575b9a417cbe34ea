package edit_test

import (
	"strings"
	"testing"

	"noteworks.dev/services/api/edit"
)

func TestAChecksumIsTheCRC32OfTheTextWithPlainLineBreaks(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"": "00000000", "123456789": "cbf43926", "a\r\nb\rc": edit.Checksum("a\nb\nc"),
	} {
		if got := edit.Checksum(text); got != want {
			t.Errorf("%q has the checksum %s, want %s", text, got, want)
		}
	}
}

func BenchmarkChecksumOfAMegabyte(b *testing.B) {
	text := strings.Repeat("fifteen letters\n", 1<<16)
	for b.Loop() {
		edit.Checksum(text)
	}
}
