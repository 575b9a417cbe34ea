package crew

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/google/uuid"

	"noteworks.dev/test/client"
)

// commentEvery is the pause between two comments, in changes of a note.
const commentEvery = 5

// commenter comments on notes of others and mentions the reader, as the web app does: a comment without
// an answer is sent again. At the end, each comment has notified the owner and the reader once.
type commenter struct {
	shift *Shift
	sent  []string // ids of the comments
}

func (c *commenter) work(ctx context.Context) {
	answered, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	context.AfterFunc(ctx, func() { time.AfterFunc(timeout, cancel) }) // a fault may last for minutes, so the time counts from the end
	for i := 0; ctx.Err() == nil; i++ {
		id := uuid.NewString()
		comment := map[string]string{"id": id, "body": fmt.Sprintf("Comment %d for [@cat](/people/%s)", i, c.shift.crew.Cat.User().ID)}
		err := until(answered, func() error {
			return c.do(answered, c.shift.crew.Bob, http.MethodPost, "/api/v1/notes/"+c.shift.Notes[i%len(c.shift.Notes)]+"/threads", comment, nil)
		})
		if err != nil {
			c.shift.History.Missing(fmt.Sprintf("comment %d is not accepted: %v", i, err))
			return
		}
		c.sent = append(c.sent, id)
		_ = pause(ctx, commentEvery*c.shift.pace.Every)
	}
}

func (c *commenter) do(ctx context.Context, p *Person, method, path string, body, answer any) error {
	_, err := p.Do(ctx, method, path, nil, body, answer)
	if client.StatusOf(err) == http.StatusUnauthorized {
		p.Renew(ctx)
	}
	return err
}

// check counts the notifications of each comment.
func (c *commenter) check(ctx context.Context) error {
	for name, p := range map[string]*Person{"ann": c.shift.crew.Ann, "cat": c.shift.crew.Cat} {
		times, err := c.notifications(ctx, p)
		if err != nil {
			return fmt.Errorf("read the notifications of %s: %w", name, err)
		}
		for _, id := range c.sent {
			if times[id] != 1 {
				c.shift.History.Missing(fmt.Sprintf("%s was notified %d times of comment %s", name, times[id], id))
			}
		}
	}
	return nil
}

// notifications returns how often a person was notified of each comment.
func (c *commenter) notifications(ctx context.Context, p *Person) (map[string]int, error) {
	times, more := map[string]int{}, ""
	for {
		var page struct {
			Items      []struct{ CommentID string }
			NextCursor *string
		}
		if err := until(ctx, func() error {
			return c.do(ctx, p, http.MethodGet, "/api/v1/notifications?limit=100"+more, nil, &page)
		}); err != nil {
			return nil, err
		}
		for _, one := range page.Items {
			times[one.CommentID]++
		}
		if page.NextCursor == nil {
			return times, nil
		}
		more = "&cursor=" + *page.NextCursor
	}
}
