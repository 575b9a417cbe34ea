package mcp

import (
	"context"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
	"noteworks.dev/services/note/internal/rewrite"
	"noteworks.dev/services/note/internal/tree"
)

type written struct {
	ID      note.ID `json:"id"`
	Version int32   `json:"version"`
}

type createInput struct {
	Title  string   `json:"title"`
	Body   string   `json:"body,omitempty" jsonschema:"Markdown, without the title."`
	Parent string   `json:"parent,omitempty" jsonschema:"A note's id."`
	Tags   []string `json:"tags,omitempty"`
}

func (t *Tools) createNote(ctx context.Context, actor note.Actor, in createInput) (written, error) {
	parent, err := parentID(in.Parent)
	if err != nil {
		return written{}, err
	}
	n, _, err := t.Typing.Create(ctx, actor, note.CreateParams{Title: in.Title, Body: in.Body, Tags: in.Tags, Parent: parent}, "")
	return written{n.ID, n.Version}, err
}

// parentID returns the empty id for the top.
func parentID(id string) (note.ID, error) {
	if id == "" || id == "none" {
		return "", nil
	}
	return param.NoteID(bareID(id))
}

type editInput struct {
	ID      string         `json:"id"`
	Version int32          `json:"version" jsonschema:"The version that you read."`
	Edits   []rewrite.Pair `json:"edits"`
}

func (in editInput) call(ctx context.Context) (rewrite.Call, error) {
	id, err := noteID(ctx, in.ID)
	return rewrite.Call{Note: id, Version: in.Version, Pairs: in.Edits}, err
}

func (t *Tools) editNote(ctx context.Context, actor note.Actor, in editInput) (written, error) {
	call, err := in.call(ctx)
	if err != nil {
		return written{}, err
	}
	var version int32
	err = t.Trees.UnlessPublic(ctx, actor, call.Note, func(actor note.Actor) error {
		version, err = t.Rewrite.Edit(ctx, actor, call)
		return err
	})
	return written{call.Note, version}, err
}

type appendInput struct {
	ID   string `json:"id"`
	Text string `json:"text" jsonschema:"Markdown. It begins a new paragraph, or continues a list or a table."`
}

func (t *Tools) appendToNote(ctx context.Context, actor note.Actor, in appendInput) (written, error) {
	id, err := noteID(ctx, in.ID)
	if err != nil {
		return written{}, err
	}
	var version int32
	err = t.Trees.UnlessPublic(ctx, actor, id, func(actor note.Actor) error {
		version, err = t.Rewrite.Append(ctx, actor, id, in.Text)
		return err
	})
	return written{id, version}, err
}

type moveInput struct {
	ID     string `json:"id"`
	Parent string `json:"parent" jsonschema:"A note's id, or none for the top."`
}

type moved struct {
	ID     note.ID `json:"id"`
	Parent note.ID `json:"parent,omitempty"`
}

func (t *Tools) moveNote(ctx context.Context, actor note.Actor, in moveInput) (moved, error) {
	id, err := noteID(ctx, in.ID)
	if err != nil {
		return moved{}, err
	}
	parent, err := parentID(in.Parent)
	if err != nil {
		return moved{}, err
	}
	n, err := t.Trees.Move(ctx, actor, id, tree.Target{Parent: parent})
	return moved{id, n.Parent}, err
}

type trashInput struct {
	ID string `json:"id"`
}

type trashed struct {
	ID      note.ID `json:"id"`
	Trashed bool    `json:"trashed"`
}

func (t *Tools) trashNote(ctx context.Context, actor note.Actor, in trashInput) (trashed, error) {
	id, err := noteID(ctx, in.ID)
	if err != nil {
		return trashed{}, err
	}
	return trashed{id, true}, t.Trash.Put(ctx, actor, id, nil)
}
