package push

import (
	"cmp"
	"strings"
)

// Text returns what a device shows, in one line.
func (c Content) Text(language string) string {
	sentence, somebody := english(c.Kind), "Somebody"
	if language == "de" {
		sentence, somebody = german(c.Kind), "Jemand"
	}
	happened := strings.Replace(sentence, "{name}", cmp.Or(c.By, somebody), 1)
	if c.Quote != "" {
		return happened + " – " + c.Quote
	}
	return happened
}

func english(kind string) string {
	return cmp.Or(map[string]string{
		"mention":  "{name} mentioned you",
		"reply":    "{name} answered you",
		"share":    "{name} shared a note with you",
		"request":  "{name} asks to see a note of yours",
		"due":      "Tasks in a note are due today",
		"task":     "{name} assigned you a task",
		"accepted": "{name} accepted your suggestion",
		"rejected": "{name} rejected your suggestion",
		"changes":  "{name} changed notes that you follow",
	}[kind], "{name} commented on a note")
}

func german(kind string) string {
	return cmp.Or(map[string]string{
		"mention":  "{name} hat dich erwähnt",
		"reply":    "{name} hat dir geantwortet",
		"share":    "{name} hat eine Notiz mit dir geteilt",
		"request":  "{name} möchte eine Notiz von dir sehen",
		"due":      "In einer Notiz sind heute Aufgaben fällig",
		"task":     "{name} hat dir eine Aufgabe zugewiesen",
		"accepted": "{name} hat deinen Vorschlag angenommen",
		"rejected": "{name} hat deinen Vorschlag abgelehnt",
		"changes":  "{name} hat Notizen geändert, denen du folgst",
	}[kind], "{name} hat eine Notiz kommentiert")
}
