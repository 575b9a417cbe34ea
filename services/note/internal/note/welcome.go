package note

import "time"

// Welcome returns the first note of a new workspace, which belongs to its owner.
func Welcome(id ID, owner PersonID, now time.Time) Note {
	now = now.UTC().Truncate(time.Microsecond)
	return Note{
		ID: id, Owner: owner, Title: "Try this with a colleague", Version: 1, CreatedAt: now, UpdatedAt: now, UpdatedBy: owner, CreatedBy: owner,
		Body: `This note is live: the people you share it with see what you write, and you see what they write.

- [ ] Press **Share** and choose a colleague. If they have no account yet, begin at **People**.
- [ ] One of you writes something here.
- [ ] The other writes something here.
- [ ] Tick a box, and watch it on the other screen.

Then delete this note, or keep it. Your own begin with **New note**.
`,
	}
}
