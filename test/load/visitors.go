package main

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"noteworks.dev/test/client"
	"noteworks.dev/test/load/measure"
)

type object = map[string]any

// public is a workspace's page with a video and one without, as their visitors know them.
type public struct {
	visitor                        *client.Client
	pageSecret, videoSecret, video string
}

// publish puts the video into a long note, which is slow to parse.
func (n *neighbourhood) publish(ctx context.Context, owner *client.Client) error {
	n.visitor = owner.WithToken("")
	// Publishing needs a real session, which seeded people do not have.
	if err := owner.Login(ctx, n.team.Owner.Email, n.Password); err != nil {
		return err
	}
	page, err := owner.Create(ctx, "Public", n.prose(6_000))
	if err != nil {
		return err
	}
	if n.pageSecret, err = owner.Publish(ctx, page.ID, object{"role": "viewer"}); err != nil {
		return err
	}
	talk, err := owner.Create(ctx, "Talk", "")
	if err != nil {
		return err
	}
	if n.video, err = owner.Upload(ctx, talk.ID, "talk.bin", noise(4<<20)); err != nil {
		return err
	}
	body := fmt.Sprintf("[Talk](/files/%s)\n\n%s", n.video, n.prose(100_000))
	if _, err := owner.Change(ctx, talk.ID, talk.Version, body); err != nil {
		return err
	}
	n.videoSecret, err = owner.Publish(ctx, talk.ID, object{"role": "viewer"})
	return err
}

func (p *public) watchVideo(ctx context.Context) error {
	_, err := p.visitor.Do(ctx, http.MethodPost, "/api/v1/links/file", nil,
		object{"secret": p.videoSecret, "id": p.video}, nil)
	return err
}

// keepVisiting opens the page four times a second until done is closed.
func (p *public) keepVisiting(ctx context.Context, took *measure.Latencies, done <-chan struct{}) error {
	for {
		began := time.Now()
		_, err := p.visitor.Do(ctx, http.MethodPost, "/api/v1/links/open", nil, object{"secret": p.pageSecret}, nil)
		if err != nil {
			return err
		}
		took.Record(time.Since(began))
		select {
		case <-done:
			return nil
		case <-time.After(250 * time.Millisecond):
		}
	}
}
