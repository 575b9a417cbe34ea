package audit_test

import (
	"os"
	"strings"
	"testing"

	"noteworks.dev/services/user/internal/audit"
)

func TestEveryActionIsDocumentedAndHasItsWordsInTheApp(t *testing.T) {
	t.Parallel()
	for file, quote := range map[string]string{"docs/administer/audit.md": "`", "web/src/pages/audit/entry.ts": "'"} {
		text, err := os.ReadFile("../../../../" + file)
		if err != nil {
			t.Fatal(err)
		}
		for _, action := range audit.Actions() {
			if !strings.Contains(string(text), quote+string(action)+quote) {
				t.Errorf("%s does not know %s", file, action)
			}
		}
	}
}
