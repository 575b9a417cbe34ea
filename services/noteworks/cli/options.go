package cli

import (
	"flag"
	"io"
	"strconv"
	"time"
)

// options holds the flags and arguments of a command.
type options struct {
	program             string // as people call it, for messages
	data                string
	servers, tokenFiles []string
	format              string
	words               []string

	consumer string
	from     uint64
	limit    int
	payload  bool
	all      bool

	removeFactor bool

	workspace           string
	keep                int
	ifNew, compare      bool
	compareFor, waitFor time.Duration

	url, web, below, node string
	preview, flat         bool
}

// parse accepts flags and arguments in any order.
func (c command) parse(args []string, stderr io.Writer) (*options, error) {
	o := &options{program: "noteworks"}
	f := c.flagSet(o)
	f.Usage = func() {
		f.SetOutput(stderr)
		say(stderr, "noteworks %s %s: %s.\n\n", c.name, c.args, c.does)
		f.PrintDefaults()
	}
	for {
		if err := f.Parse(args); err != nil {
			return nil, err
		}
		if f.NArg() == 0 {
			break
		}
		o.words = append(o.words, f.Arg(0))
		args = f.Args()[1:]
	}
	switch {
	case len(o.servers) < len(o.tokenFiles) && o.url == "":
		return nil, misused("--token-file requires --server")
	case len(o.servers) > len(o.tokenFiles):
		return nil, misused("--server requires --token-file: a file with a token for it, as kubectl create token creates one")
	}
	return o, c.check(o)
}

// flagSet returns the flags of a command, which fill in o.
func (c command) flagSet(o *options) *flag.FlagSet {
	f := flag.NewFlagSet("noteworks "+c.name, flag.ContinueOnError)
	f.SetOutput(io.Discard)
	f.StringVar(&o.data, "data", "data", "data directory of the local Noteworks")
	f.Func("server", "use this service's internal port instead, such as http://localhost:8082 (may be repeated)", appendTo(&o.servers))
	f.Func("token-file", "file with the token for --server; the first one is for the first --server", appendTo(&o.tokenFiles))
	f.StringVar(&o.format, "o", "table", "table or json")
	if c.flags != nil {
		c.flags(o, f)
	}
	return f
}

func (c command) check(o *options) error {
	switch {
	case o.format != "table" && o.format != "json":
		return misused("-o %s: it must be table or json", o.format)
	case c.args == "" && len(o.words) > 0:
		return misused("unexpected argument %q. See %s %s --help", o.words[0], o.program, c.name)
	}
	return nil
}

func appendTo(list *[]string) func(string) error {
	return func(s string) error { *list = append(*list, s); return nil }
}

// numbers parses the arguments as numbers of dead letters.
func (o *options) numbers() ([]uint64, error) {
	var all []uint64
	for _, word := range o.words {
		n, err := strconv.ParseUint(word, 10, 64)
		if err != nil || n == 0 {
			return nil, misused("%q is not the number of a dead letter. To list them: %s dlq ls", word, o.program)
		}
		all = append(all, n)
	}
	if len(all) == 0 {
		return nil, misused("the number of a dead letter is missing. To list them: %s dlq ls", o.program)
	}
	return all, nil
}
