package demo

import (
	"context"
	"net/http"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/noteworks/client"
)

type object = map[string]any

// person is somebody who has signed in.
type person struct {
	*client.Client
	id, name string
}

func connect(url, token string) *client.Client {
	c := client.New(url, token)
	c.Attempts = 10 // a slow machine is still busy with starting the services
	return c
}

// signIn takes "login" or "register".
func signIn(ctx context.Context, url, how string, credentials any) (*person, error) {
	visitor := connect(url, "")
	defer visitor.Close()
	var session struct {
		AccessToken string
		User        struct{ ID, Name string }
	}
	if err := visitor.Call(ctx, http.MethodPost, "auth/"+how, credentials, &session); err != nil {
		return nil, err
	}
	return &person{connect(url, session.AccessToken), session.User.ID, session.User.Name}, nil
}

func (p *person) mention() string { return "[@" + markdown.Escape(p.name) + "](/people/" + p.id + ")" }
