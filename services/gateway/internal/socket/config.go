package socket

import "time"

// Config contains the settings for sockets.
type Config struct {
	// More origins whose pages may open the live socket and use [`/mcp`](../use/assistants.md#protocol).
	// Default: the request's own host. Single binary: yes.
	AllowedOrigins []string `env:"ALLOWED_ORIGINS" should:"a comma-separated list of origins such as https://app.example"`
	// Live sockets that one replica accepts.
	MaxSockets int `env:"LIVE_MAX_SOCKETS" envDefault:"20000"`
}

const (
	// authWithin is how long a socket may stay open without signing in.
	authWithin = 5 * time.Second
	// verifyWithin limits the check of a token, which may have to load the issuer's keys, and the
	// check of a note's visibility.
	verifyWithin = 3 * time.Second
	// expiryGrace is how long a socket stays open after its token has expired, so that the client
	// can send a new one.
	expiryGrace = 60 * time.Second
	// pingEvery is the interval of pings on an idle socket. Two unanswered pings in a row end it.
	pingEvery = 25 * time.Second
	// busyPingEvery is the interval of pings while data is sent. The client must answer within
	// busyPongWithin, which proves that it reads.
	busyPingEvery  = 5 * time.Second
	busyPongWithin = 15 * time.Second
	// writeWithin is how long the system may take to accept one batch.
	writeWithin = 15 * time.Second
	// lastWords is the time limit for sending the error frame and the close frame, and then for the
	// client's answer.
	lastWords = 500 * time.Millisecond
	// messageWithin is how long a fragmented message may take to arrive.
	messageWithin = 10 * time.Second
	keepEvery     = time.Second

	framesPerSecond = 40
	// maxUnfinished limits the size of one message, including the headers of its fragments, so that
	// a series of empty fragments ends.
	maxUnfinished = 16 << 10
	readBuffer    = 512
	// sendBuffer is the size of the system's buffer for each socket. It is small, so that data that
	// a slow client has not read stays in our queue, where it is counted.
	sendBuffer = 128 << 10
	batchBytes = 64 << 10
	// drainPace is the pause between two closes of a drain. drainAtMost limits the whole drain.
	drainPace   = 2 * time.Millisecond
	drainAtMost = 5 * time.Second
)
