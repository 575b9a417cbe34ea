package live

import (
	"encoding/json/v2"
	"slices"
	"time"
)

const (
	// SelectionsEvery is the shortest interval at which the viewers of a note receive selections.
	SelectionsEvery = 50 * time.Millisecond
	// selectionsPerSecond limits the frames for one note, to all sockets together: with many viewers,
	// each receives fewer.
	selectionsPerSecond = 400
	// maxSelections is how many people a frame names: those who moved last.
	maxSelections = 50
)

// Selection is the place of a person's cursor in a version of a note's text, in UTF-16 units. Anchor
// and Head differ if text is selected.
type Selection struct {
	Person  string `json:"person"`
	Anchor  int32  `json:"anchor"`
	Head    int32  `json:"head"`
	Version int32  `json:"version"`
}

// NoteSelections are the latest selections in one note. Gateways exchange them.
type NoteSelections struct {
	Workspace string      `json:"workspace"`
	Note      string      `json:"note"`
	People    []Selection `json:"people"`
}

// selections holds what has to be sent of one note. They are not kept: who opens a note sees a
// cursor when it moves.
type selections struct {
	moved     []Selection // for the sockets, who moved last at the end
	movedHere []Selection // for the other gateways
	sent      time.Time
}

// Select records the selection of c's person in the note that c has open, if it is this one.
func (h *Hub) Select(c *Client, note string, s Selection) {
	h.mu.Lock()
	defer h.mu.Unlock()
	at := noteKey{c.who.Workspace, note}
	v := h.open[at]
	if v == nil || c.note != note {
		return
	}
	if _, shown := v.here[c]; !shown {
		return
	}
	s.Person = c.who.Person
	v.moved = move(v.moved, s)
	if len(v.elsewhere) > 0 {
		v.movedHere = move(v.movedHere, s)
	}
	h.markMoving(at, v)
}

// SelectElsewhere handles selections from another gateway.
func (h *Hub) SelectElsewhere(all []NoteSelections) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, n := range all {
		at := noteKey{n.Workspace, n.Note}
		v := h.open[at]
		if v == nil {
			continue
		}
		for _, s := range n.People {
			v.moved = move(v.moved, s)
		}
		h.markMoving(at, v)
	}
}

func (h *Hub) markMoving(at noteKey, v *viewers) {
	if len(h.moving) == 0 {
		h.selectionsDue.Reset(SelectionsEvery)
	}
	h.moving[at] = v
}

// SelectionsDue says when to call SendSelections. It is silent while no cursor moves.
func (h *Hub) SelectionsDue() <-chan time.Time { return h.selectionsDue.C }

// move puts s at the end, instead of the person's earlier one.
func move(all []Selection, s Selection) []Selection {
	all = slices.DeleteFunc(all, func(other Selection) bool { return other.Person == s.Person })
	return append(all, s)
}

// SendSelections sends the selections that have changed to the viewers of each note, and returns
// those of this process's people for the other gateways.
func (h *Hub) SendSelections() []NoteSelections {
	h.mu.Lock()
	defer h.mu.Unlock()
	now := h.now()
	var others []NoteSelections
	for at, v := range h.moving {
		if len(v.movedHere) > 0 {
			others = append(others, NoteSelections{Workspace: at.workspace, Note: at.note, People: lastOf(v.movedHere)})
			v.movedHere = nil
		}
		if now.Sub(v.sent) < selectionsInterval(len(v.here)) {
			continue
		}
		if len(v.moved) > 0 && (len(v.here) > 1 || len(v.elsewhere) > 0) {
			v.sendSelections(at.note)
			v.sent = now
		}
		v.moved = nil
		delete(h.moving, at)
	}
	if len(h.moving) > 0 {
		h.selectionsDue.Reset(SelectionsEvery)
	}
	return others
}

// sendSelections sends one frame for each person who has moved, and one for all of them to brief clients.
func (v *viewers) sendSelections(note string) {
	frames := map[bool][]*Frame{} // by Client.brief
	for c := range v.here {
		if !c.readySent {
			continue
		}
		if frames[c.brief] == nil {
			frames[c.brief] = selectionFrames(note, lastOf(v.moved), c.brief)
		}
		for _, f := range frames[c.brief] {
			c.queue.push(f) // if the client does not read, its full queue ends it
		}
	}
}

func selectionsInterval(viewers int) time.Duration {
	return max(SelectionsEvery, time.Duration(viewers)*time.Second/selectionsPerSecond) - SelectionsEvery/2 // the caller's timer is not exact
}

func lastOf(all []Selection) []Selection { return all[max(0, len(all)-maxSelections):] }

// selectionFrames belong to the note, like presenceFrame.
func selectionFrames(note string, people []Selection, together bool) (frames []*Frame) {
	add := func(message any) {
		text, _ := json.Marshal(message) // texts and numbers
		f := newFrame(note, text)
		f.quiet = true
		frames = append(frames, f)
	}
	type about struct {
		Type string `json:"type"`
		Note string `json:"note"`
	}
	if together {
		add(struct {
			about
			People []Selection `json:"people"`
		}{about{"selections", note}, people})
		return frames
	}
	for _, s := range people {
		add(struct {
			about
			Selection
		}{about{"selection", note}, s})
	}
	return frames
}

// forget removes a person who has left the note.
func (v *viewers) forget(person string) {
	left := func(s Selection) bool { return s.Person == person }
	v.moved, v.movedHere = slices.DeleteFunc(v.moved, left), slices.DeleteFunc(v.movedHere, left)
}
