package cli

import (
	"strconv"
	"time"

	"github.com/spf13/pflag"

	"noteworks.dev/services/noteworks/command"
	"noteworks.dev/services/noteworks/retention"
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
	ifNew, compare      bool
	compareFor, waitFor time.Duration

	installation string
	policy       retention.Policy
	store        string // the folder in which nightly archives may take half of the room

	toServers, toTokenFiles []string
	toID                    string
	checkBytes              int64

	dataID     string
	recoveries []string
	salvage    bool

	url string
}

// serviceFlags adds the flags that say where the services are.
func serviceFlags(o *options, f *pflag.FlagSet) {
	f.StringVar(&o.data, "data", defaultData, "data directory of the local Noteworks")
	f.StringArrayVar(&o.servers, "server", nil, "use this service's internal port instead, such as http://localhost:8082 (may be repeated)")
	f.StringArrayVar(&o.tokenFiles, "token-file", nil, "file with the token for --server; the first one is for the first --server")
}

func (d definition) check(o *options) error {
	switch {
	case len(o.servers) < len(o.tokenFiles):
		return command.Misused("--token-file requires --server")
	case len(o.servers) > len(o.tokenFiles):
		return command.Misused("--server requires --token-file: a file with a token for it, as kubectl create token creates one")
	case d.args == "" && len(o.words) > 0:
		return command.Misused("unexpected argument %q", o.words[0])
	}
	return command.CheckFormat(o.format)
}

// numbers parses the arguments as numbers of dead letters.
func (o *options) numbers() ([]uint64, error) {
	var all []uint64
	for _, word := range o.words {
		n, err := strconv.ParseUint(word, 10, 64)
		if err != nil || n == 0 {
			return nil, command.Misused("%q is not the number of a dead letter. To list them: %s dlq ls", word, o.program)
		}
		all = append(all, n)
	}
	if len(all) == 0 {
		return nil, command.Misused("the number of a dead letter is missing. To list them: %s dlq ls", o.program)
	}
	return all, nil
}

// defaultData is the data directory of `make up`.
const defaultData = "data"
