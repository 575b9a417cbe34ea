package cli

import "flag"

// Description is what help texts and shells need to know of a command.
type Description struct {
	Name, Args, Does string
	Flags            *flag.FlagSet
}

// Describe returns all commands.
func Describe() (all []Description) {
	for _, c := range commands() {
		all = append(all, Description{Name: c.name, Args: c.args, Does: c.does, Flags: c.flagSet(&options{})})
	}
	return all
}
