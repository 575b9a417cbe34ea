package server

import (
	"net/mail"
	"strings"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/user/internal/listen"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/push"
	rows "noteworks.dev/services/user/internal/store"
	"noteworks.dev/services/user/internal/webpush"
)

// push returns what hears of new notifications. Its jobs tell browsers of them.
func (s *Server) push(store *rows.Store, jobs *job.Runner) *inbox.Inbox {
	cfg := s.cfg
	services := cfg.pushServices()
	heard := inbox.New(s.db.DB, s.bus, inbox.Config{Consumer: "user-push", Stream: event.StreamNote, Filter: event.SubjectsOf(&notev1.NotificationsAdded{})}, s.tel)
	listen.RegisterAdded(heard, func(tx inbox.Tx, id string, who person.ID) error {
		if len(services) == 0 {
			return nil
		}
		return store.PushLater(tx.DB, push.Notification{ID: id, Person: who, CreatedAt: cfg.Now()})
	})
	if sender := webpush.NewSender(webpush.Config{Services: services, Contact: cfg.contact(), Now: cfg.Now}, store, s.notes, s.tel); len(services) > 0 {
		job.Handle(jobs, job.Short, sender.Tell)
		jobs.SetWorkers(push.Notification{}.Queue(), webpush.AtOnce)
	}
	return heard
}

// contact returns an address at which push services reach whoever runs this installation.
func (c *Config) contact() string {
	if strings.HasPrefix(c.PublicURL, "https:") {
		return c.PublicURL
	}
	if from, err := mail.ParseAddress(c.Mail.From); err == nil {
		return from.Address // Apple refuses one with a name
	}
	return "https://" + c.BaseDomain
}
