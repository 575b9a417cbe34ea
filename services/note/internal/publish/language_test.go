package publish

import "testing"

func TestASiteHasTheLanguageOfItsText(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"":          "en",
		"2031":      "en",
		"Handbook.": "en",
		"Help. Welcome to our help centre. Choose a page on the left.":                                     "en",
		"Aide. Bienvenue dans notre centre d’aide. Choisissez une page.":                                   "fr",
		"Hilfe. Willkommen in unserem Handbuch. Wähle links eine Seite.":                                   "de",
		"Pomoc. Witamy w naszym centrum pomocy. Wybierz stronę z listy, żeby dowiedzieć się więcej o nas.": "pl",
		"ヘルプ. これは使い方の説明です。":                                                                                "ja",
		"עזרה. ברוכים הבאים למרכז העזרה שלנו":                                                              "he",
	} {
		if got := languageOf(text); got != want {
			t.Errorf("%q is %s, want %s", text, got, want)
		}
	}
}
