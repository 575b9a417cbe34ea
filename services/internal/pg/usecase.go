package pg

import (
	"path"
	"runtime"
	"slices"
	"strings"
)

// useCaseName names a transaction after the function that runs it, such as "share.Put". That is the
// function by which the call entered the nearest package with a subject of its own. The packages that
// only run transactions for others do not count.
func useCaseName() string {
	var callers [32]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers[:])])
	var subject, entry string
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		pkg, function := splitFunction(frame.Function)
		if subject != "" && pkg != subject {
			break
		}
		if !slices.Contains([]string{"pg", "postgres", "change"}, pkg) {
			subject, entry = pkg, function
		}
	}
	return subject + "." + entry
}

// splitFunction returns "share" and "Put" for "noteworks.dev/share.(*Service).Put[...].func1".
func splitFunction(full string) (pkg, function string) {
	parts := strings.Split(path.Base(strings.ReplaceAll(full, "[...]", "")), ".")
	if closure := slices.IndexFunc(parts, func(p string) bool { return strings.HasPrefix(p, "func") || strings.HasPrefix(p, "gowrap") }); closure > 0 {
		parts = parts[:closure]
	}
	return parts[0], strings.TrimSuffix(parts[len(parts)-1], "-fm")
}
