package archive

import (
	"gorm.io/gorm"

	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/user/internal/person"
)

// keepSealed extends the time of sealed notes to at least transfer.Grace from now.
func (a Part) keepSealed(tx *gorm.DB) error {
	until := a.DB.Now().Add(transfer.Grace)
	return tx.Model(&person.Person{}).Where("sealed_until < ?", until).Update("sealed_until", until).Error
}
