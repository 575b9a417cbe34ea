package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"time"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"
)

// short cuts off a long text.
func short(text string) string {
	const most = 60
	if letters := []rune(text); len(letters) > most {
		return string(letters[:most-1]) + "…"
	}
	return text
}

// clock formats a time to the second.
func clock(at *timestamppb.Timestamp) string {
	if at == nil {
		return ""
	}
	return at.AsTime().UTC().Format(time.RFC3339)
}

// printJSON prints one message.
func printJSON(w io.Writer, m proto.Message) error {
	raw, err := rawOf(m)
	if err != nil {
		return err
	}
	return indented(w, raw)
}

// printList prints messages as a JSON array.
func printList[M proto.Message](w io.Writer, all []M) error {
	list := make([]json.RawMessage, len(all))
	for i, m := range all {
		var err error
		if list[i], err = rawOf(m); err != nil {
			return err
		}
	}
	return indented(w, list)
}

func rawOf(m proto.Message) (json.RawMessage, error) {
	raw, err := protojson.MarshalOptions{EmitDefaultValues: true}.Marshal(m)
	if err != nil {
		return nil, fmt.Errorf("print: %w", err)
	}
	return raw, nil
}

func indented(w io.Writer, what any) error {
	content, err := json.MarshalIndent(what, "", "  ")
	if err != nil {
		return fmt.Errorf("print: %w", err)
	}
	say(w, "%s\n", content)
	return nil
}
