package backup_test

import (
	"strings"
	"testing"
	"time"

	"noteworks.dev/operator/internal/backup"
)

func TestSundayIsZeroOrSeven(t *testing.T) {
	t.Parallel()
	monday := time.Date(2027, time.January, 4, 0, 0, 0, 0, time.UTC)
	for days, want := range map[string]string{
		"7": "Sun", "0": "Sun", "5-7": "Fri Sat Sun", "1,7": "Mon Sun", "1-7/3": "Mon Thu Sun", "2-7/4": "Tue Sat",
		"SAT-7": "Sat Sun",
	} {
		times, err := backup.ParseSchedule("0 3 * * " + days)
		if err != nil {
			t.Fatalf("%s: %v", days, err)
		}
		var got []string
		for at := times.Next(monday); at.Before(monday.AddDate(0, 0, 7)); at = times.Next(at) {
			got = append(got, at.Format("Mon"))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s means %v, want %s", days, got, want)
		}
	}
}
