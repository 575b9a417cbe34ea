package terminal

import (
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"unicode/utf8"

	"github.com/google/uuid"
	"github.com/spf13/cobra"

	"noteworks.dev/services/api/edit"
)

// maxText is the size of the longest note, in bytes.
const maxText = 1 << 20

// textOf returns an error unless a note can have these bytes.
func textOf(content []byte) (string, error) {
	text := strings.TrimPrefix(string(content), "\uFEFF")
	switch {
	case len(content) > maxText:
		return "", errors.New("the text is longer than a note can be, which is 1 MiB")
	case !utf8.ValidString(text) || strings.ContainsRune(text, 0):
		return "", errors.New("this is not UTF-8 text")
	}
	return text, nil
}

func (s *session) input(ctx context.Context) (string, error) {
	if _, typed := terminalOf(s.In); typed {
		s.tell("Type the text, and end it with Ctrl-D.")
	}
	content, err := awaited(ctx, func() ([]byte, error) { return io.ReadAll(io.LimitReader(s.In, maxText+1)) })
	if err != nil {
		return "", err
	}
	return textOf(content)
}

const codeUsage = "add the text as a block of code, which keeps its columns and signs"

// asCode returns a fenced block. Its fence is longer than any run of backticks in the text.
func asCode(text string) string {
	longest := 2
	for run := range strings.FieldsFuncSeq(text, func(r rune) bool { return r != '`' }) {
		longest = max(longest, len(run))
	}
	fence := strings.Repeat("`", longest+1) + "\n"
	return fence + strings.TrimSuffix(text, "\n") + "\n" + fence
}

func (s *session) create() *cobra.Command {
	var (
		below string
		tags  []string
		code  bool
	)
	c := &cobra.Command{
		Use: "new [TITLE]", Short: "create a note from standard input, and print its address", ValidArgsFunction: cobra.NoFileCompletions,
		Long: "Create a note from standard input, and print its address. Without a title, a first line \"# Title\" becomes the title.",
		RunE: s.signedIn(func(ctx context.Context, a *api, args []string) error {
			parent, err := a.idOfFlag(ctx, below)
			if err != nil {
				return err
			}
			body, err := s.input(ctx)
			if err != nil {
				return err
			}
			if code && body != "" {
				body = asCode(body)
			}
			title := strings.Join(args, " ")
			if heading, has := strings.CutPrefix(body, "# "); has && title == "" {
				title, body, _ = strings.Cut(heading, "\n")
				title, body = strings.TrimSpace(title), strings.TrimLeft(body, "\r\n")
			}
			if title == "" && body == "" {
				return errors.New("there is neither a title nor a text")
			}
			draft, n := map[string]any{"title": title, "body": body, "tags": append([]string{}, tags...)}, &note{}
			if parent != "" {
				draft["parentId"] = parent
			}
			if err := a.Call(ctx, http.MethodPost, "notes", draft, n); err != nil {
				return err
			}
			return s.result(n, a.URL+"/n/"+printable(n.ID)+"\n")
		}),
	}
	s.noteFlag(c, &below, "below", "the parent note")
	c.Flags().StringArrayVar(&tags, "tag", nil, "a tag (may be repeated)")
	c.Flags().BoolVar(&code, "code", false, codeUsage)
	return c
}

// changed is what append and edit print as JSON.
type changed struct {
	ID      string `json:"id"`
	Version int    `json:"version"`
	// Conflicts are the changes of edit that have become suggestions.
	Conflicts []conflict `json:"conflicts,omitempty"`
}

func (s *session) append() *cobra.Command {
	var code bool
	c := &cobra.Command{
		Use: "append NOTE [TEXT]", Short: "add text, or standard input, to the end of a note", Args: cobra.MinimumNArgs(1), ValidArgsFunction: s.completeNote,
		Example: "  date | noteworks append Journal\n  noteworks append Shopping -- '- milk'",
		RunE: s.signedIn(func(ctx context.Context, a *api, args []string) error {
			id, err := a.idOf(ctx, args[0])
			if err != nil {
				return err
			}
			text, err := textOf([]byte(strings.Join(args[1:], " ")))
			if len(args) == 1 {
				text, err = s.input(ctx)
			}
			if err != nil {
				return err
			}
			if strings.TrimSpace(text) == "" {
				return errors.New("there is no text to add")
			}
			if code {
				text = asCode(text)
			}
			n, err := a.read(ctx, id) // only now, because the input may take hours
			if err != nil {
				return err
			}
			done := changed{ID: id}
			request := edit.Request{Version: n.Version, Key: uuid.NewString(), Change: edit.Appending(n.Body, text)}
			if err := a.Call(ctx, http.MethodPost, "notes/"+id+"/changes", request, &done); err != nil {
				return err
			}
			return s.result(done, "")
		}),
	}
	c.Flags().BoolVar(&code, "code", false, codeUsage)
	return c
}
