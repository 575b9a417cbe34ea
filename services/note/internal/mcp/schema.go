package mcp

import (
	"context"
	"encoding/json"

	"github.com/google/jsonschema-go/jsonschema"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
)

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

// dropNulls removes the arguments that are null. Some models send that for each argument that they leave out.
func dropNulls(next sdk.MethodHandler) sdk.MethodHandler {
	return func(ctx context.Context, method string, req sdk.Request) (sdk.Result, error) {
		var arguments map[string]json.RawMessage
		if call, is := req.(*sdk.CallToolRequest); is && call.Params != nil && json.Unmarshal(call.Params.Arguments, &arguments) == nil {
			given := map[string]json.RawMessage{}
			for name, value := range arguments {
				if string(value) != "null" {
					given[name] = value
				}
			}
			call.Params.Arguments, _ = json.Marshal(given) // the values are valid JSON
		}
		return next(ctx, method, req)
	}
}
