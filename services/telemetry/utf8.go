package telemetry

import (
	"slices"
	"strings"
	"unicode/utf8"

	"go.opentelemetry.io/otel/attribute"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
)

// validSpan replaces bytes that are no UTF-8. Anybody can put some into a path or a header, and protobuf would refuse
// the whole batch, with the spans of other people.
type validSpan struct{ sdktrace.ReadOnlySpan }

func validSpans(spans []sdktrace.ReadOnlySpan) []sdktrace.ReadOnlySpan {
	all := make([]sdktrace.ReadOnlySpan, len(spans))
	for i, span := range spans {
		all[i] = validSpan{span}
	}
	return all
}

// Attributes implements sdktrace.ReadOnlySpan.
func (s validSpan) Attributes() []attribute.KeyValue {
	return validAttributes(s.ReadOnlySpan.Attributes())
}

// Events implements sdktrace.ReadOnlySpan.
func (s validSpan) Events() []sdktrace.Event {
	events := slices.Clone(s.ReadOnlySpan.Events())
	for i := range events {
		events[i].Attributes = validAttributes(events[i].Attributes)
	}
	return events
}

// Status implements sdktrace.ReadOnlySpan.
func (s validSpan) Status() sdktrace.Status {
	status := s.ReadOnlySpan.Status()
	status.Description = validText(status.Description)
	return status
}

func validAttributes(all []attribute.KeyValue) []attribute.KeyValue {
	all = slices.Clone(all)
	for i, a := range all {
		if a.Value.Type() == attribute.STRING {
			all[i] = a.Key.String(validText(a.Value.AsString()))
		}
	}
	return all
}

func validText(text string) string { return strings.ToValidUTF8(text, string(utf8.RuneError)) }
