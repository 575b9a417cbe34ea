package store

import (
	"database/sql/driver"
	"encoding/json"
	"fmt"
	"time"
)

// timeList is a short list of times in a jsonb column. gorm would expand a plain slice to several
// parameters.
type timeList []time.Time

// Value implements driver.Valuer.
func (l timeList) Value() (driver.Value, error) {
	text, err := json.Marshal([]time.Time(l))
	return string(text), err
}

// Scan implements sql.Scanner.
func (l *timeList) Scan(from any) error {
	switch text := from.(type) {
	case []byte:
		return json.Unmarshal(text, (*[]time.Time)(l))
	case string:
		return json.Unmarshal([]byte(text), (*[]time.Time)(l))
	}
	return fmt.Errorf("times cannot be read from %T", from)
}
