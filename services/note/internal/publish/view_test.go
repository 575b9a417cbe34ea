package publish

import (
	"strings"
	"testing"
)

func TestAPublishedViewListsAllChildrenOrNothing(t *testing.T) {
	t.Parallel()
	const folder = "filters:\n  and:\n    - " + folderFilter + "\n"
	const table = "views:\n  - type: table\n    order: [secret]\n"
	listing := []string{
		folder,
		folder + table,
		folder + "views: [{type: kanban, groupBy: {property: secret}, filters: {and: []}}]\n",
		table + "    filters: file.inFolder( this.file.folder )\n",
	}
	empty := []string{
		"",
		table,
		folder + "    - secret == true\n",
		folder + table + "    filters: {and: [secret == true]}\n",
		folder + table + "  - type: table\n    filters: secret == true\n",
		folder + table + "    limit: 3\n",
		folder + "views: [{type: secret}]\n",
		folder + "views: [secret\n",
		folder + "filters: secret == true\n",
		folder + "a: &secret 1\nb: *secret\n",
		folder + "# " + strings.Repeat("secret ", 3000) + "\n",
		"filters: {not: ['" + folderFilter + "']}\n",
		"filters: " + folderFilter + " && secret\n",
	}
	for lists, all := range map[bool][]string{true: listing, false: empty} {
		for _, settings := range all {
			got, hidesRows := withoutSettings("```base\n" + settings + "```\nText")
			if strings.Contains(got, folderFilter) != lists || hidesRows == lists || strings.Contains(got, "secret") {
				t.Errorf("%.200q is published as %.200q, and hidesRows is %v", settings, got, hidesRows)
			}
		}
	}
}

func TestTheSettingsOfAViewAreRemovedWhereverItStands(t *testing.T) {
	t.Parallel()
	for _, body := range []string{
		"~~~ base\r\nsecret\r\n~~~", "```base\tmore\nsecret", "- a\n  > ````base\n  > secret\n",
		"<details>\n```base\nsecret\n```\n</details>",
		strings.Repeat("a\n\n", 200_000) + "```base\nsecret\n```", // more than the parser reads
	} {
		if got, _ := withoutSettings(body); strings.Contains(got, "secret") {
			t.Errorf("%.60q keeps its settings", body)
		}
	}
}
