package mcp

import "github.com/google/jsonschema-go/jsonschema"

// inputSchema describes a tool's arguments. Clients pass it on to models, and some of those take only one type for a value.
func inputSchema[In any]() *jsonschema.Schema {
	s, err := jsonschema.For[In](nil)
	if err != nil {
		panic(err) // the types of this package have schemas
	}
	for _, p := range s.Properties {
		if p.Items != nil {
			p.Type, p.Types = "array", nil // not "or null"
		}
		p.Minimum, p.Maximum = nil, nil // those of Go's types say nothing
	}
	return s
}
