package cli

import (
	"context"
	"io"
	"slices"
	"strings"

	"noteworks.dev/services/internal/version"

	"github.com/spf13/pflag"

	"noteworks.dev/services/noteworks/command"
)

// Server is the internal port of a service, and a token for it.
type Server struct{ URL, Token string }

// Remote is a command for another program, which parses the flags and reaches the services itself.
type Remote struct {
	// Args and Does are for a help text.
	Args, Does string
	// Flags has the command's own flags.
	Flags *pflag.FlagSet
	// Format is table or json.
	Format string

	definition definition
	options    *options
}

// NewRemote returns the command with these words, such as "dlq", "ls". It panics if there is none.
// Messages call the program by the given name.
func NewRemote(program string, words ...string) *Remote {
	all := definitions()
	c := all[slices.IndexFunc(all, func(d definition) bool { return d.name == strings.Join(words, " ") })]
	r := &Remote{Args: c.args, Does: c.does, Flags: &pflag.FlagSet{}, Format: "table", definition: c, options: &options{program: program}}
	if c.flags != nil {
		c.flags(r.options, r.Flags)
	}
	return r
}

// Run runs the command. It calls connect after it has checked the arguments.
func (r *Remote) Run(ctx context.Context, args []string, connect func() ([]Server, error), stdout, stderr io.Writer) error {
	r.options.words, r.options.format = args, r.Format
	if err := r.definition.check(r.options); err != nil {
		return err
	}
	return r.definition.run(ctx, &session{options: r.options, out: stdout, progress: command.ProgressOn(stderr), connect: connect})
}

// Version returns the version of the running program.
func Version() string { return version.Of() }

func (s *session) connected() (all []target, err error) {
	servers, err := s.connect()
	for _, server := range servers {
		all = append(all, newTarget(server.URL, server.Token, ""))
	}
	return all, err
}
