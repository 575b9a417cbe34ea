// Package language lists the languages whose word forms the search knows. The user service checks a
// workspace's choice against them, and the note service has their stemmers.
package language

// Max is how many of them a workspace may choose. Each one makes the index larger.
const Max = 3

// Codes returns their ISO 639-1 codes, sorted.
func Codes() []string {
	return []string{"da", "de", "en", "es", "fi", "fr", "it", "nl", "no", "pt", "ru", "sv"}
}
