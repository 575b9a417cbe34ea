package search

import (
	"maps"
	"slices"
	"strings"
	"testing"

	chosen "noteworks.dev/services/api/language"

	"noteworks.dev/services/api/fold"
)

func TestEachLanguageJoinsTheFormsOfAWord(t *testing.T) {
	t.Parallel()
	forms := map[string]string{
		"da": "møde mødet møderne, faktura fakturaer",
		"de": "Rechnung Rechnungen, Müller Mueller",
		"en": "policy policies, reimburse reimbursement",
		"es": "reunión reuniones, información informaciones, pagar pagamos",
		"fi": "talo talossa taloista, kesä kesällä",
		"fr": "réunion réunions, rembourser remboursé remboursée remboursement",
		"it": "fattura fatture, lavorare lavoriamo lavorato",
		"nl": "vergadering vergaderingen, factuur facturen",
		"no": "møte møtet møtene, regning regninger",
		"pt": "reunião reuniões, informação informações, pagar pagamos",
		"ru": "отпуск отпуска отпуском, новый новая новой",
		"sv": "möte möten, faktura fakturor",
	}
	if codes := chosen.Codes(); !slices.Equal(slices.Sorted(maps.Keys(known)), codes) || len(forms) != len(codes) {
		t.Fatalf("workspaces can choose %v", codes)
	}
	marks := map[string]bool{inTitle: true}
	for code, l := range known {
		if marks[l.mark] {
			t.Errorf("the mark of %s is taken", code)
		}
		marks[l.mark] = true
		for word := range l.stopWords {
			if word != fold.Text(word) {
				t.Errorf("%s: the stop word %s is not folded", code, word)
			}
		}
		for group := range strings.SplitSeq(fold.Text(forms[code]), ",") {
			words := strings.Fields(group)
			for _, other := range words[1:] {
				if a, b := l.stem(words[0]), l.stem(other); a == "" || a != b {
					t.Errorf("%s: %s becomes %q, and %s %q", code, words[0], a, other, b)
				}
			}
		}
	}
}
