package server

import (
	"net/mail"
	"strings"

	notev1 "noteworks.dev/services/api/gen/note/v1"
	"noteworks.dev/services/internal/inbox"
	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/user/internal/listen"
	"noteworks.dev/services/user/internal/push"
	"noteworks.dev/services/user/internal/webpush"
)

// push returns the consumer of new notifications. Its jobs tell browsers of them.
func (s *Server) push(devices push.Devices, jobs *job.Runner) *inbox.Inbox {
	added := s.consumer("user-push", &notev1.NotificationsAdded{})
	listen.RegisterAdded(added, devices)
	if sender := webpush.NewSender(webpush.Config{Devices: devices, Contact: s.cfg.contact()}, s.notes, s.tel); devices.Enabled() {
		job.Handle(jobs, job.Short, sender.Tell)
		jobs.SetWorkers(push.Notification{}.Queue(), webpush.AtOnce)
	}
	return added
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
