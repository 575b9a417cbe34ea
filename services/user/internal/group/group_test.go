package group

import (
	"errors"
	"slices"
	"testing"

	"noteworks.dev/services/user/internal/person"
)

func TestAGroupFollowsTheIdentityProvider(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		source          string
		before, theirs  []string
		after           []person.ID
		becomesAVersion bool
	}{
		{"design", nil, []string{"sales", "design"}, []person.ID{"bob"}, true},
		{"design", []string{"ann", "cem"}, []string{"design"}, []person.ID{"ann", "bob", "cem"}, true},
		{"design", []string{"ann", "bob"}, []string{"design"}, []person.ID{"ann", "bob"}, false},
		{"design", []string{"ann", "bob"}, []string{"Design", ""}, []person.ID{"ann"}, true},
		{"design", []string{"ann"}, nil, []person.ID{"ann"}, false},
		{"", []string{"ann", "bob"}, []string{""}, []person.ID{"ann", "bob"}, false},
	} {
		g := Group{Source: c.source, Version: 1}
		for _, p := range c.before {
			g.Members = append(g.Members, person.ID(p))
		}
		g.Follow("bob", c.theirs)
		if !slices.Equal(g.Members, c.after) || (g.Version == 2) != c.becomesAVersion {
			t.Errorf("%+v: %v in version %d", c, g.Members, g.Version)
		}
	}
}

func TestNobodyElseChangesAGroupThatFollows(t *testing.T) {
	t.Parallel()
	source, name := " design ", "Designers"
	g := Group{Name: "Design", Members: []person.ID{"ann"}, Version: 1}
	if err := g.Apply(Change{Source: &source}); err != nil || g.Source != "design" || g.Version != 2 {
		t.Fatalf("%+v, %v", g, err)
	}
	if err := g.Apply(Change{Add: []person.ID{"bob"}}); !errors.Is(err, ErrManaged) {
		t.Errorf("adding bob: %v", err)
	}
	if err := g.Apply(Change{Name: &name, Add: []person.ID{"ann"}}); err != nil || g.Name != "Designers" {
		t.Errorf("renaming: %v", err)
	}
}
