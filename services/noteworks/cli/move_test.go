package cli

import (
	"fmt"
	"strings"
	"testing"

	"noteworks.dev/services/internal/transfer"
)

func TestAMoveIsRefusedIfItWouldEndMailOrPushMessages(t *testing.T) {
	t.Parallel()
	for setting, sends := range map[string]transfer.Description{
		"user.smtp": {SendsMail: true}, "user.webPush.enabled": {SendsPush: true},
	} {
		with, without := stack{user: service{Description: sends}}, stack{}
		if err := checkTarget(with, without); !strings.Contains(fmt.Sprint(err), setting) {
			t.Errorf("to a stack without %s: %v", setting, err)
		}
		if err := checkTarget(without, with); err != nil {
			t.Errorf("to a stack with %s: %v", setting, err)
		}
	}
}
