package argon2id

import "context"

// Occupy takes one of the parallel hashes until release is called.
func (h *Hasher) Occupy() (release func()) {
	if err := h.turns.Enter(context.Background()); err != nil {
		panic(err)
	}
	return h.turns.Leave
}

// KillOther ends the other process and reports whether there was one.
func (h *Hasher) KillOther() bool {
	h.apart.mu.Lock()
	defer h.apart.mu.Unlock()
	return h.apart.client != nil && h.apart.client.Close() == nil
}
