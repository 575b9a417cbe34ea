package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"noteworks.dev/test/client"
	"noteworks.dev/test/faults/link"
	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/world"
	"noteworks.dev/test/local"
)

const (
	// A note has teamSize typists. Each step adds stepSize people, up to maxTypists.
	teamSize, stepSize, maxTypists = 4, 20, 800
	// screenBudget is the limit for the p95 of a keystroke, in ms.
	screenBudget = 100
)

// replicated finds how many people can type within the budget, with single servers and as in the profile ha.
func replicated(ctx context.Context, s *suite) (*measure.Result, error) {
	r := &measure.Result{
		Title: fmt.Sprintf("How many people can type while 95 %% of keystrokes reach the other screens within %d ms",
			screenBudget),
		Text: fmt.Sprintf("They work in teams of %d, and their number grows in steps of %d. "+
			"The services are separate processes.",
			teamSize, stepSize),
		Columns: []measure.Column{
			{Key: "people", Title: "people", Format: "%.0f"},
			{Key: "p95", Title: "their p95 (ms)", Format: "%.0f"},
			{Key: "first", Title: fmt.Sprintf("p95 of %d people (ms)", stepSize), Format: "%.0f"},
		},
	}
	single, err := s.mostTypists(ctx, local.SpreadOptions{NATS: 1})
	if err != nil {
		return r, err
	}
	put(r, "one NATS server, one PostgreSQL", single)

	ha, err := s.mostTypists(ctx,
		local.SpreadOptions{NATS: 3, Standby: true, Settings: map[string]string{"NATS_STREAM_REPLICAS": "3"}},
		"standby to postgres", "cluster to nats-*", "note-1 to nats-*", "gateway-1 to nats-*")
	put(r, "three NATS servers and a synchronous standby, each 2 ms away", ha)
	return r, err
}

// mostTypists adds people until they miss the budget twice in a row. The distant links are between zones.
func (s *suite) mostTypists(ctx context.Context, o local.SpreadOptions, distant ...string) (map[string]float64, error) {
	links := link.New()
	defer links.Close()
	o.Via = only(links, distant...)
	stack, stop, err := s.newSpread(ctx, o)
	if err != nil {
		return nil, err
	}
	defer stop()
	if len(distant) > 0 {
		if err := links.Poison(links.Match(distant...), link.Latency(zoneDistance)); err != nil {
			return nil, err
		}
	}
	if err := start(ctx, stack); err != nil {
		return nil, err
	}
	crowd := &crowd{stack: stack}
	defer func() { _ = crowd.open.close() }() // the result is known
	values := map[string]float64{"people": 0}
	for misses := 0; misses < 2 && crowd.size() < maxTypists; {
		p95, err := crowd.growAndType(ctx, s.warmup, s.duration)
		if errors.Is(err, world.ErrOverloaded) && misses > 0 {
			fmt.Printf("  %d people: keystrokes are refused\n", crowd.size())
			break
		}
		if err != nil {
			return values, err
		}
		fmt.Printf("  %d people: p95 %.0f ms\n", crowd.size(), p95)
		if crowd.size() == stepSize {
			values["first"] = p95
		}
		if misses++; p95 <= screenBudget {
			misses = 0
			values["people"], values["p95"] = float64(crowd.size()), p95
		}
	}
	return values, nil
}

// crowd is a growing number of teams, each with one open note.
type crowd struct {
	stack *local.Spread
	open  openNotes
}

func (c *crowd) size() int { return len(c.open) * teamSize }

// growAndType adds stepSize people, and returns the p95 of everybody's keystrokes in ms.
func (c *crowd) growAndType(ctx context.Context, warmup, during time.Duration) (float64, error) {
	body := strings.Repeat("Some text. ", 200)
	for range stepSize / teamSize {
		if err := c.addTeam(ctx, body); err != nil {
			return 0, err
		}
	}
	if _, err := c.typeFor(ctx, warmup); err != nil {
		return 0, err
	}
	screens, err := c.typeFor(ctx, during)
	if err != nil {
		return 0, err
	}
	_, err = c.open.check(len(body))
	return quantiles(screens)["p95"], err
}

// typeFor returns when every keystroke has reached the screens.
func (c *crowd) typeFor(ctx context.Context, during time.Duration) (*measure.Latencies, error) {
	screens := measure.NewLatencies()
	for _, one := range c.open {
		one.Screens.Store(screens)
	}
	if err := c.open.typeFor(ctx, c.size(), during); err != nil {
		return nil, err
	}
	for _, one := range c.open {
		if err := one.AwaitScreens(ctx); err != nil {
			return nil, err
		}
	}
	return screens, nil
}

func (c *crowd) addTeam(ctx context.Context, body string) error {
	var (
		owner  *client.Client
		note   client.Note
		people []world.Person
	)
	for i := range teamSize {
		member, err := register(ctx, c.stack, c.size()+i)
		if err != nil {
			return err
		}
		if i == 0 {
			owner = member
			note, err = owner.Create(ctx, "Typed", body)
		} else {
			err = owner.Share(ctx, note.ID, member.User().ID, "editor")
		}
		if err != nil {
			return err
		}
		people = append(people, world.Person{Token: member.Token(), Host: strings.TrimPrefix(c.stack.URL(), "http://")})
	}
	one, err := world.Open(ctx, c.stack.Door.Addr, world.Note{ID: note.ID, Version: note.Version}, body, people, nil)
	c.open = append(c.open, one)
	return err
}
