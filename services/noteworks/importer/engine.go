package importer

import (
	"context"
	"errors"
	"os"
	"time"

	"modernc.org/quickjs"
)

// builtInTimeout is how long the conversion of one note may take in the built-in engine.
const builtInTimeout = 6 * noteTimeout

// runBuiltIn runs the script in this process until it ends.
func (h *host) runBuiltIn(script, order string) (err error) {
	code, err := os.ReadFile(script)
	if err != nil {
		return err
	}
	vm, err := quickjs.NewVM()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, vm.Close()) }()
	defer context.AfterFunc(h.ctx, vm.Interrupt)()
	for name, f := range h.functions() {
		if err := vm.RegisterHostFunc(name, f); err != nil {
			return err
		}
	}
	if _, err := vm.Eval(string(code), quickjs.EvalGlobal); err != nil {
		return err
	}
	if _, err := vm.Call("bring", order); err != nil {
		return err
	}
	for {
		if err := h.runJobs(vm); err != nil || h.ended {
			return err
		}
		next, err := h.next()
		if err != nil {
			return err
		}
		if next.limited {
			late := time.AfterFunc(builtInTimeout, vm.Interrupt)
			_, _ = vm.Call("limited") // the script sees that it has left no result
			late.Stop()
		}
		if _, err := vm.Call("answered", next.id, next.text); err != nil {
			return err
		}
	}
}

// runJobs runs the script until it waits.
func (h *host) runJobs(vm *quickjs.VM) error {
	const most = 1 << 20 // the engine runs as many jobs at once, and calls that an error
	for h.ctx.Err() == nil {
		if n, err := vm.ExecutePendingJobs(); n < most {
			return err
		}
	}
	return h.ctx.Err()
}
