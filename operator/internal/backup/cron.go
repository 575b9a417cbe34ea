package backup

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/robfig/cron/v3"
)

// ParseSchedule reads a schedule as a crontab has it.
func ParseSchedule(text string) (cron.Schedule, error) {
	const weekday = 4
	if fields := strings.Fields(text); len(fields) == weekday+1 {
		fields[weekday] = withSundayAsZero(fields[weekday])
		text = strings.Join(fields, " ")
	}
	return cron.ParseStandard(text)
}

var untilSunday = regexp.MustCompile(`^([0-7])-7(?:/([1-7]))?$`)

// withSundayAsZero rewrites the 7 in a list of weekdays, which the library does not know.
func withSundayAsZero(list string) string {
	numbers := strings.NewReplacer("sun", "0", "mon", "1", "tue", "2", "wed", "3", "thu", "4", "fri", "5", "sat", "6")
	var days []string
	for item := range strings.SplitSeq(numbers.Replace(strings.ToLower(list)), ",") {
		if item == "7" {
			item = "0"
		}
		match := untilSunday.FindStringSubmatch(item)
		if match == nil {
			days = append(days, item)
			continue
		}
		first, _ := strconv.Atoi(match[1])
		step, _ := strconv.Atoi(match[2])
		for day := first; day <= 7; day += max(step, 1) {
			days = append(days, strconv.Itoa(day%7))
		}
	}
	return strings.Join(days, ",")
}
