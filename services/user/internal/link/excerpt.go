package link

import "noteworks.dev/services/api/markdown"

const excerptLength = 200 // characters

// firstWords returns the beginning of a body as plain text.
func firstWords(body string) string {
	text := markdown.Beginning(body)
	if characters := []rune(text); len(characters) > excerptLength {
		return string(characters[:excerptLength]) + "…"
	}
	return text
}
