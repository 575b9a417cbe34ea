package edit

import (
	"fmt"
	"hash/crc32"
	"unsafe"
)

// Checksum returns the CRC-32 of a text in UTF-8 with "\n" as its line breaks, as eight hexadecimal
// digits. It tells apart two texts that have the same version, as after a recovery of the database.
// A client can update a CRC without reading the whole text.
func Checksum(text string) string {
	text = PlainBreaks(text)
	bytes := unsafe.Slice(unsafe.StringData(text), len(text)) // a conversion would copy the text for each keystroke
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE(bytes))
}
