package fairqueue

import "context"

// Flow is a source of work. Its turns begin in the order of their arrival.
type Flow struct {
	Workspace string
	// Person is empty for background work and for anonymous requests.
	Person string
	// Kind separates work of one person that must not wait for each other, such as exporting and typing.
	Kind string
	// Interactive work may use reserved capacity.
	Interactive bool
}

type flowKey struct{}

// WithFlow returns a context whose work takes turns as f.
func WithFlow(ctx context.Context, f Flow) context.Context {
	return context.WithValue(ctx, flowKey{}, f)
}

// Exempt returns a context whose work takes no turns, like one that never had a flow.
func Exempt(ctx context.Context) context.Context { return WithFlow(ctx, Flow{}) }

// FlowOf returns the flow of ctx, or the zero Flow.
func FlowOf(ctx context.Context) Flow {
	f, _ := ctx.Value(flowKey{}).(Flow)
	return f
}
