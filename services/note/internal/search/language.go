package search

import (
	"strings"

	"github.com/blevesearch/snowballstem"
	"github.com/blevesearch/snowballstem/danish"
	"github.com/blevesearch/snowballstem/dutch"
	"github.com/blevesearch/snowballstem/english"
	"github.com/blevesearch/snowballstem/finnish"
	"github.com/blevesearch/snowballstem/french"
	"github.com/blevesearch/snowballstem/german"
	"github.com/blevesearch/snowballstem/italian"
	"github.com/blevesearch/snowballstem/norwegian"
	"github.com/blevesearch/snowballstem/portuguese"
	"github.com/blevesearch/snowballstem/russian"
	"github.com/blevesearch/snowballstem/spanish"
	"github.com/blevesearch/snowballstem/swedish"
)

// language tells the forms of a word from other words.
type language struct {
	// mark begins the terms that are its stems. Folded text has no capital letters.
	mark    string
	stemmer func(*snowballstem.Env) bool
	// stopWords say nothing about a note's subject, but tell its language.
	stopWords map[string]bool
	// spelling unifies what the stemmer takes for different words, often because folding has removed an
	// accent. It may be nil. A space stands for the end of the word.
	spelling *strings.Replacer
	cyrillic bool
}

// known has the languages of package language, by their codes.
//
//nolint:gochecknoglobals // a constant in all but syntax
var known = map[string]*language{
	"da": {mark: "D", stemmer: danish.Stem, stopWords: setOf(`af at de den der det du en er et for fra har hvad hvor hvordan i ikke jeg kan med og om pa skal som til vi`)},
	"de": {
		mark: "G", stemmer: german.Stem, spelling: strings.NewReplacer("ae", "a", "oe", "o", "que", "que", "ue", "u"),
		stopWords: setOf(`aber als auch auf aus bei das dass dem den der des die ein eine einem einen einer es fur gibt habe ich im ist kann mein meine
			meinen mit muss nach nicht oder sich sie sind und unser unsere von wann warum welche wer werden wie wir wird wo zu zum zur`),
	},
	"en": {
		mark: "E", stemmer: english.Stem,
		stopWords: setOf(`a about am an and any are as at be been but by can could did do does for from had has have how i if in into is it its
			me my of on or our s should so that the their there these they this those to was we were what when where which who why with would you your`),
	},
	"es": {
		mark: "S", stemmer: spanish.Stem, spelling: strings.NewReplacer("acion ", "aciones", "ucion ", "uciones"),
		stopWords: setOf(`a al como con cual cuando de del donde el en es esta hay la las lo los mi no o para por puedo que se su un una y`),
	},
	"fi": {mark: "U", stemmer: finnish.Stem, stopWords: setOf(`ei etta ja jos kanssa kuinka kun me milloin mika missa miten mita mutta ole oli on ovat se tai tama`)},
	"fr": {
		mark: "F", stemmer: french.Stem, spelling: strings.NewReplacer("ees ", "é", "ee ", "é"),
		stopWords: setOf(`a au aux avec ce comment d dans de des du en est et il je l la le les mon ne nous ou par pas pour qu quand que quel quelle qui sur un une vous`),
	},
	"it": {mark: "I", stemmer: italian.Stem, stopWords: setOf(`a al che chi come con da dei del della di dove e gli i il in l la le mio non per posso quando si sono un una`)},
	"nl": {mark: "N", stemmer: dutch.Stem, stopWords: setOf(`aan als bij dat de die een en er het hoe ik in is kan met mijn naar niet of op te van voor waar wanneer wat we wie zijn`)},
	"no": {mark: "O", stemmer: norwegian.Stem, stopWords: setOf(`a at av de den det du en er et for fra har hva hvor hvordan i ikke jeg kan med og om pa skal som til vi`)},
	"pt": {
		mark: "P", stemmer: portuguese.Stem, spelling: strings.NewReplacer("oes ", "ão", "ao ", "ão"),
		stopWords: setOf(`a ao as com como da das de do dos e em meu na nao no o onde os para por posso qual quando que se um uma`),
	},
	"ru": {
		mark: "R", stemmer: russian.Stem, cyrillic: true, spelling: strings.NewReplacer("ыи ", "ый", "ои ", "ой", "еи ", "ей"),
		stopWords: setOf(`а в вы где для за и из или к как когда кто мы на не но о от по почему с у что это я`),
	},
	"sv": {mark: "W", stemmer: swedish.Stem, stopWords: setOf(`ar att av de den det du en ett for fran har hur i inte jag kan med nar och om pa ska som till vad var vi`)},
}

func setOf(words string) map[string]bool {
	set := map[string]bool{}
	for word := range strings.FieldsSeq(words) {
		set[word] = true
	}
	return set
}
