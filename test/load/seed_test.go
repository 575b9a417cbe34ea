package main

import (
	"net/http"
	"testing"

	"noteworks.dev/test/client"
	"noteworks.dev/test/load/world"
	"noteworks.dev/test/local"
	"noteworks.dev/test/testenv"
)

// The seed writes into the services' tables, so a migration can break it.
func TestTheSeedMakesNotesThatTheAPIShows(t *testing.T) {
	t.Parallel()
	testenv.Make(t, testenv.WebApp)
	testenv.InstallPostgres(t)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	program, err := local.Build(t.Context(), t.TempDir())
	must(err)
	w, err := world.Start(t.Context(), world.Options{Program: program.In("../.."), Log: t.Output(), Sampled: -1})
	must(err)
	t.Cleanup(w.Close)
	teams, err := w.Teams(t.Context(), 1)
	must(err)
	must(w.Fill(t.Context(), world.Seed{Count: 40, Workspaces: teams, ReaderSees: 4}))

	for person, want := range map[world.Person]int{teams[0].Owner: 41, teams[0].Reader: 11} { // with the note that is copied
		var list struct{ Items []struct{ ID string } }
		c := client.New("http://"+person.Host, client.Loopback()).WithToken(person.Token)
		_, err := c.Do(t.Context(), http.MethodGet, "/api/v1/notes?limit=100", nil, nil, &list)
		if must(err); len(list.Items) != want {
			t.Fatalf("%s sees %d notes; want %d", person.ID, len(list.Items), want)
		}
		_, err = c.Note(t.Context(), list.Items[len(list.Items)-1].ID)
		must(err)
	}
}
