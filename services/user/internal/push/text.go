package push

import "cmp"

// Text returns what a device shows, in one line.
func (c Content) Text(language string) string {
	if c.Quote != "" {
		return c.happened(language) + " – " + c.Quote
	}
	return c.happened(language)
}

func (c Content) happened(language string) string {
	if language == "de" {
		if c.TasksDue {
			return "In einer Notiz sind heute Aufgaben fällig"
		}
		by := cmp.Or(c.By, "Jemand")
		switch c.Kind {
		case "mention":
			return by + " hat dich erwähnt"
		case "reply":
			return by + " hat dir geantwortet"
		case "share":
			return by + " hat eine Notiz mit dir geteilt"
		case "request":
			return by + " möchte eine Notiz von dir sehen"
		}
		return by + " hat eine Notiz kommentiert"
	}
	if c.TasksDue {
		return "Tasks in a note are due today"
	}
	by := cmp.Or(c.By, "Somebody")
	switch c.Kind {
	case "mention":
		return by + " mentioned you"
	case "reply":
		return by + " answered you"
	case "share":
		return by + " shared a note with you"
	case "request":
		return by + " asks to see a note of yours"
	}
	return by + " commented on a note"
}
