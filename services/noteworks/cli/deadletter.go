package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"connectrpc.com/connect"

	adminv1 "noteworks.dev/services/api/gen/admin/v1"

	"github.com/spf13/pflag"

	"noteworks.dev/services/noteworks/command"
)

func listFlags(o *options, f *pflag.FlagSet) {
	f.StringVar(&o.consumer, "consumer", "", "only dead letters of this consumer, such as note-search")
	f.Uint64Var(&o.from, "from", 0, "start at this number")
	f.IntVar(&o.limit, "limit", 100, "maximum number of results")
}

func showFlags(o *options, f *pflag.FlagSet) {
	f.BoolVar(&o.payload, "payload", false, "also print the event's contents, which may include users' texts")
}

func replayFlags(o *options, f *pflag.FlagSet) {
	f.BoolVar(&o.all, "all", false, "all dead letters that are listed now")
	f.StringVar(&o.consumer, "consumer", "", "with --all, only dead letters of this consumer")
}

func list(ctx context.Context, s *session) error {
	if s.limit < 1 {
		return command.Misused("--limit %d: it must be at least 1", s.limit)
	}
	letters, err := s.letters(ctx, s.limit+1)
	if err != nil {
		return err
	}
	var more uint64
	if len(letters) > s.limit {
		more, letters = letters[s.limit].GetNumber(), letters[:s.limit]
	}
	if s.format == "json" {
		return printList(s.out, letters)
	}
	if len(letters) == 0 {
		say(s.out, "There are no dead letters.\n")
		return nil
	}
	t := command.NewTable("NUMBER", "CONSUMER", "EVENT", "ID", "PARKED", "TRIES", "TRACE", "REASON")
	for _, l := range letters {
		t.Row(l.GetNumber(), l.GetConsumer(), l.GetEventType(), l.GetEventId(), clock(l.GetParkedAt()), l.GetAttempts(), l.GetTraceId(), short(l.GetReason()))
	}
	t.Print(s.out)
	if more > 0 {
		say(s.out, "There are more. To show them, use --from %d.\n", more)
	}
	return nil
}

// letters returns the dead letters of all targets, oldest first, at most limit; 0 means all.
func (s *session) letters(ctx context.Context, limit int) ([]*adminv1.DeadLetter, error) {
	found, err := ask(s, func(t target) ([]*adminv1.DeadLetter, error) { return s.lettersOf(ctx, t, limit) })
	if err != nil {
		return nil, err
	}
	all := slices.Concat(found...)
	slices.SortFunc(all, func(a, b *adminv1.DeadLetter) int { return cmp.Compare(a.GetNumber(), b.GetNumber()) })
	if limit > 0 && len(all) > limit {
		all = all[:limit]
	}
	return all, nil
}

func (s *session) lettersOf(ctx context.Context, t target, limit int) (all []*adminv1.DeadLetter, err error) {
	const page = 500
	from := s.from
	for {
		req := &adminv1.ListDeadLettersRequest{Consumer: s.consumer, From: from, Limit: page}
		if limit > 0 {
			req.Limit = int32(min(limit-len(all), page)) //nolint:gosec // bounded
		}
		res, err := t.ListDeadLetters(ctx, connect.NewRequest(req))
		if err != nil {
			return nil, err
		}
		all = append(all, res.Msg.GetDeadLetters()...)
		from = res.Msg.GetNext()
		if from == 0 || limit > 0 && len(all) >= limit {
			return all, nil
		}
	}
}

func show(ctx context.Context, s *session) error {
	numbers, err := s.numbers()
	if err != nil {
		return err
	}
	if len(numbers) > 1 {
		return command.Misused("only one number is allowed")
	}
	found, err := ask(s, func(t target) (*adminv1.DeadLetter, error) {
		return message(t.GetDeadLetter(ctx, connect.NewRequest(&adminv1.GetDeadLetterRequest{Number: numbers[0], WithData: s.payload})))
	})
	if err != nil {
		return fmt.Errorf("%d: %w", numbers[0], err)
	}
	if s.format == "json" {
		return printJSON(s.out, found[0])
	}
	s.describe(found[0])
	return nil
}

func (s *session) describe(l *adminv1.DeadLetter) {
	t := command.NewTable()
	t.Row("Number", l.GetNumber())
	t.Row("Consumer", l.GetConsumer())
	t.Row("Event", l.GetEventType()+" "+l.GetEventId())
	t.Row("Workspace", l.GetWorkspaceId())
	t.Row("Key", l.GetKey())
	t.Row("Occurred", clock(l.GetOccurredAt()))
	t.Row("From", fmt.Sprintf("stream %s, message %d", l.GetStream(), l.GetStreamSequence()))
	t.Row("Parked", clock(l.GetParkedAt()))
	t.Row("Tries", l.GetAttempts())
	t.Row("Trace", l.GetTraceId())
	t.Row("Reason", l.GetReason())
	if l.GetMalformed() != "" {
		t.Row("Malformed", l.GetMalformed())
	}
	payload := fmt.Sprintf("%d bytes, not shown. Use --payload to print them; they may include users' texts", l.GetDataBytes())
	if s.payload {
		payload = string(l.GetData())
	}
	t.Row("Payload", payload)
	t.Print(s.out)
}

func replay(ctx context.Context, s *session) error {
	numbers, err := s.chosen(ctx)
	if err != nil {
		return err
	}
	err = s.resolve(numbers, "replayed", func(t target, n uint64) (*adminv1.DeadLetter, error) {
		return message(t.ReplayDeadLetter(ctx, connect.NewRequest(&adminv1.ReplayDeadLetterRequest{Number: n})))
	})
	if err == nil && s.format == "table" && len(numbers) > 0 {
		say(s.out, "An event that fails again becomes a new dead letter: %s dlq ls\n", s.program)
	}
	return err
}

// chosen returns the numbers of the dead letters to replay. --all includes only those that exist
// now, so that an event that keeps failing is not replayed forever.
func (s *session) chosen(ctx context.Context) ([]uint64, error) {
	switch {
	case !s.all && s.consumer != "":
		return nil, command.Misused("--consumer goes with --all")
	case !s.all:
		return s.numbers()
	case len(s.words) > 0:
		return nil, command.Misused("numbers or --all, not both")
	}
	letters, err := s.letters(ctx, 0)
	if err != nil {
		return nil, err
	}
	if len(letters) == 0 && s.format == "table" {
		say(s.out, "There are no dead letters.\n")
	}
	var numbers []uint64
	for _, l := range letters {
		numbers = append(numbers, l.GetNumber())
	}
	return numbers, nil
}

func discard(ctx context.Context, s *session) error {
	numbers, err := s.numbers()
	if err != nil {
		return err
	}
	return s.resolve(numbers, "discarded", func(t target, n uint64) (*adminv1.DeadLetter, error) {
		return message(t.DiscardDeadLetter(ctx, connect.NewRequest(&adminv1.DiscardDeadLetterRequest{Number: n})))
	})
}

// resolve calls do for each number, and then returns an error that lists the failures.
func (s *session) resolve(numbers []uint64, verb string, do func(target, uint64) (*adminv1.DeadLetter, error)) error {
	var (
		resolved []*adminv1.DeadLetter
		wrong    []error
	)
	for _, n := range numbers {
		found, err := ask(s, func(t target) (*adminv1.DeadLetter, error) { return do(t, n) })
		if err != nil {
			wrong = append(wrong, fmt.Errorf("%d: %w", n, err))
			continue
		}
		resolved = append(resolved, found...)
	}
	if s.format == "json" {
		return errors.Join(append(wrong, printList(s.out, resolved))...)
	}
	for _, l := range resolved {
		say(s.out, "%s %d: %s %s, of %s\n", verb, l.GetNumber(), command.Printable(l.GetEventType()), command.Printable(l.GetEventId()), l.GetConsumer())
	}
	return errors.Join(wrong...)
}

// message unwraps the response of a call.
func message[M any](res *connect.Response[M], err error) (*M, error) {
	if err != nil {
		return nil, err
	}
	return res.Msg, nil
}
