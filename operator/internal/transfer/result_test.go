package transfer

import (
	"strings"
	"testing"

	"noteworks.dev/operator/api/v1alpha1"
)

func TestAnEventHasTheReportOfARestoreEvenFromALongOutput(t *testing.T) {
	t.Parallel()
	const want = "Done. One. Two. If somebody cannot sign in: " +
		"kubectl noteworks reset-password EMAIL --remove-second-factor --namespace team --workspace acme"
	ws := &v1alpha1.NoteWorkspace{}
	ws.Namespace, ws.Name = "team", "acme"
	for _, padding := range []int{0, maxMessage} {
		output := `{"report": ["One.", "Two."], "unusableFactors": 1` + strings.Repeat(" ", padding) + "}"
		r, err := decode(TerminationMessage([]byte(output)))
		if got := r.WithReport("Done.", ws); err != nil || got != want {
			t.Errorf("the message is %q: %v", got, err)
		}
	}
}
