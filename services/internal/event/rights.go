package event

import (
	"fmt"
	"slices"
)

// Rights lists the subjects that a service's NATS user may publish and subscribe to. Subjects may
// have wildcards.
type Rights struct {
	Publish, Subscribe []string
}

const (
	// Check reads the user's permissions and the account's limits from these subjects.
	userInfoSubject    = "$SYS.REQ.USER.INFO"
	accountInfoSubject = "$JS.API.INFO"
	// ackPrefixV2 begins acknowledgements on a server with the feature js_ack_fc_v2. The wildcards
	// are the domain and the account's hash.
	ackPrefixV2 = "$JS.ACK.*.*."
)

// RightsOf returns the minimum rights of a service ("user", "note", "gateway"): its own events, the
// API of the streams that it writes and reads, and its own inbox. The service's name is also the
// name of the NATS user, and the Name in its Config.
func RightsOf(service string) (Rights, error) {
	subscribe := []string{"_INBOX." + service + ".>"}
	switch service {
	case "user":
		publish := []string{"ws.*.user.v1.>", "ws.*.workspace.v1.>"}
		return Rights{append(publish, writerRights(service, StreamUser)...), append(subscribe, PingSubject(service))}, nil
	case "note":
		publish := []string{"ws.*.note.v1.>"}
		return Rights{append(publish, writerRights(service, StreamNote)...), append(subscribe, PingSubject(service))}, nil
	case "gateway":
		publish := []string{BroadcastSubject(service), userInfoSubject, accountInfoSubject}
		return Rights{slices.Concat(publish, readRights(StreamUser), readRights(StreamNote)), append(subscribe, BroadcastSubject(service))}, nil
	}
	return Rights{}, fmt.Errorf("no rights are declared for %q", service)
}

// writerRights returns the rights that a service with an outbox and inboxes needs in addition to
// its events' subjects.
func writerRights(service, stream string) []string {
	all := []string{PingSubject(service), "dlq.>", "$JS.API.STREAM.MSG.DELETE." + StreamDead, "$JS.API.STREAM.PURGE." + stream, "$JS.API.STREAM.DELETE." + stream}
	for _, kept := range []string{stream, StreamDead} {
		all = append(all, "$JS.API.STREAM.CREATE."+kept, "$JS.API.STREAM.UPDATE."+kept)
	}
	for _, read := range []string{StreamUser, StreamNote, StreamDead} {
		all = append(all, readRights(read)...)
		all = append(all, "$JS.ACK."+read+".>", ackPrefixV2+read+".>")
	}
	return append(all, userInfoSubject, accountInfoSubject)
}

func readRights(stream string) []string {
	return []string{
		"$JS.API.STREAM.INFO." + stream,
		"$JS.API.STREAM.MSG.GET." + stream,
		"$JS.API.CONSUMER.CREATE." + stream + ".>",
		"$JS.API.CONSUMER.INFO." + stream + ".*",
		"$JS.API.CONSUMER.DELETE." + stream + ".*",
		"$JS.API.CONSUMER.MSG.NEXT." + stream + ".*",
	}
}
