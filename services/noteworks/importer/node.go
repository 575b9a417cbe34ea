package importer

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os/exec"
	"slices"
)

// FindNode returns the path of the program if it is Node.js 26 or later, and is empty otherwise.
func FindNode(ctx context.Context, program string) string {
	path, err := exec.LookPath(program)
	if err != nil {
		return ""
	}
	said, err := exec.CommandContext(ctx, path, "-p", "String(parseInt(process.versions.node) >= 26)").Output()
	if err != nil || string(bytes.TrimSpace(said)) != "true" {
		return ""
	}
	return path
}

// runNode runs the script in Node.js until it ends. Each call of a function and its answer are a line
// of JSON; web/src/command/node.ts is the other end. The token stays in this process.
func (h *host) runNode(script, order string) error {
	const load = `require("vm").runInThisContext(require("fs").readFileSync(process.argv[1], "utf8"))`
	node := exec.CommandContext(h.ctx, h.to.Node, "-e", load, "--", script) //nolint:gosec // the person names both
	var said bytes.Buffer
	node.Stderr = &said
	in, inErr := node.StdinPipe()
	out, outErr := node.StdoutPipe()
	if err := errors.Join(inErr, outErr); err != nil {
		return err
	}
	if err := node.Start(); err != nil {
		return err
	}
	err := h.answerCalls(json.NewDecoder(out), json.NewEncoder(in), order)
	_ = node.Process.Kill() // it may have ended
	_ = node.Wait()         // its status is that of the kill
	if err != nil {
		const enough = 500 // Node.js quotes the line of an error, which is the whole script
		return fmt.Errorf("%w: %s", err, said.Bytes()[max(said.Len()-enough, 0):])
	}
	return nil
}

func (h *host) answerCalls(calls *json.Decoder, answers *json.Encoder, order string) error {
	functions := h.functions()
	begin := map[string]any{"functions": slices.Collect(maps.Keys(functions)), "order": order}
	functions["begin"] = func([]any) (any, error) { return begin, nil }
	functions["next"] = func([]any) (any, error) {
		next, err := h.next()
		told := map[string]any{"id": next.id, "text": next.text}
		if next.limited {
			told["limit"] = noteTimeout.Milliseconds()
		}
		return told, err
	}
	for !h.ended {
		var call struct {
			Name string
			Args []any
		}
		if err := calls.Decode(&call); err != nil {
			return err
		}
		f, is := functions[call.Name]
		if !is {
			return fmt.Errorf("it calls %q, which this version does not have", call.Name)
		}
		value, err := f(call.Args)
		told := map[string]any{"value": value}
		if err != nil {
			told["error"] = err.Error()
		}
		if err := answers.Encode(told); err != nil {
			return err
		}
	}
	return nil
}
