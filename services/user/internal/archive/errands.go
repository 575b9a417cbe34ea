package archive

import (
	"gorm.io/gorm"

	archivev1 "noteworks.dev/services/api/gen/archive/v1"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/outbox"
)

// errands returns the recent events that give the note service a job. A deletion is none of them, because a restore
// sees that the person is missing.
func errands(tx *gorm.DB) (all []*archivev1.Errand, err error) {
	events, err := outbox.Recent(tx, &userv1.UserDeparted{}, &userv1.UserRegistered{})
	for _, e := range events {
		joined, other := event.Decode[*userv1.UserRegistered](e)
		if other != nil || len(joined.GetShares()) > 0 {
			all = append(all, &archivev1.Errand{EventId: e.ID, Type: e.Type, Data: e.Data})
		}
	}
	return all, err
}
