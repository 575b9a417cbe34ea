package cli

import (
	"encoding/json"
	"testing"
)

func TestTheComparisonAllowsOnlyThatTheSecretOfAnAppIsEncryptedAgain(t *testing.T) {
	t.Parallel()
	compared := func(line string) string {
		var r row
		if err := json.Unmarshal([]byte(line), &r); err != nil {
			t.Fatal(err)
		}
		if factor(r) == asWritten {
			return line
		}
		fields, _ := json.Marshal(r)
		return string(fields)
	}
	archived := compared(`{"kind":"app","secret":"old"}`)
	if compared(`{"kind":"app","secret":"new"}`) != archived {
		t.Error("another encryption is a difference")
	}
	if compared(`{"kind":"app","secret":null}`) == archived {
		t.Error("a lost secret is no difference")
	}
}
