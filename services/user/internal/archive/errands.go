package archive

import (
	"google.golang.org/protobuf/encoding/protojson"
	"gorm.io/gorm"

	archivev1 "noteworks.dev/services/api/gen/archive/v1"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/internal/outbox"
)

// errands returns the recent events that give the note service a job. A deletion is none of them, because a restore
// sees that the person is missing.
func errands(tx *gorm.DB) (all []*archivev1.Errand, err error) {
	events, err := outbox.Recent(tx, &userv1.UserDeparted{}, &userv1.UserRegistered{})
	for _, e := range events {
		if !isPlainRegistration(e.Data) {
			all = append(all, &archivev1.Errand{EventId: e.ID, Type: e.Type, Data: e.Data})
		}
	}
	return all, err
}

// isPlainRegistration reports whether somebody has joined without shares. A departure has other fields.
func isPlainRegistration(data []byte) bool {
	var joined userv1.UserRegistered
	return protojson.Unmarshal(data, &joined) == nil && len(joined.GetShares()) == 0
}
