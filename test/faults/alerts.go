package main

import "time"

// alerting describes the alerts that belong to a fault.
type alerting struct {
	// lasts is how long the fault must last for the alerts to fire, including their own delay and
	// time window.
	lasts time.Duration
	// fire lists the alerts that must fire during the fault and stop after it.
	fire []string
	// may lists alerts that may also fire, depending on timing. No other alert may fire.
	may []string
}

// alertings returns the faults with alerts. tools/monitoring reads their recordings.
func alertings() map[string]alerting {
	return map[string]alerting{
		"NATS down":                             {150 * time.Second, []string{"NoteworksWithoutNATS", "NoteworksOutboxStuck", "NoteworksLiveDegraded"}, nil},
		"a stream deleted":                      {20 * time.Second, []string{"NoteworksStreamRebuilt"}, nil},
		"an event that nobody can read":         {31 * time.Minute, []string{"NoteworksEventsParked", "NoteworksDeadLettersLeft"}, nil},
		"messages deleted before they are read": {60 * time.Second, []string{"NoteworksLiveGaps"}, []string{"NoteworksStreamRebuilt"}},
		"the relay's lock held by a stranger":   {150 * time.Second, []string{"NoteworksOutboxWithoutRelay"}, nil},
		"the notes' table locked":               {165 * time.Second, []string{"NoteworksDatabasePoolExhausted"}, nil},
		"the search index locked":               {690 * time.Second, []string{"NoteworksIndexingFails"}, nil},
		"a job that keeps failing":              {17 * time.Minute, []string{"NoteworksJobFails"}, nil},
		"a workspace that asks for too much":    {12 * time.Minute, []string{"NoteworksWorkspaceLimited"}, nil},
		"browsers that do not read":             {40 * time.Second, []string{"NoteworksLiveClientsCut"}, nil},
		"silence between gateway and note":      {165 * time.Second, []string{"NoteworksBreakerOpen"}, nil},
		"connections reset at random":           {120 * time.Second, []string{"NoteworksRelayRestarts"}, nil},
		"a consumer slower than the producer":   {8 * time.Minute, []string{"NoteworksConsumerLags"}, []string{"NoteworksLiveDegraded", "NoteworksOutboxStuck", "NoteworksRelayRestarts"}},
		"2 s between gateway and note":          {12 * time.Minute, []string{"NoteworksRequestsSlow"}, nil},
		"Jaeger short of memory":                {690 * time.Second, []string{"NoteworksSpansRefused"}, nil},
		"a note's row locked":                   {12 * time.Minute, []string{"NoteworksRequestsShed"}, []string{"NoteworksRequestsFail"}},
		"PostgreSQL stopped":                    {330 * time.Second, []string{"NoteworksServiceAway", "NoteworksReplicaNotReady", "NoteworksRequestsFail", "NoteworksOutboxWithoutRelay"}, []string{"NoteworksConsumerStuck"}},
		"a page that keeps failing":             {8 * time.Minute, []string{"NoteworksPageFaults"}, nil},
		"the user service down": {
			100 * time.Second, []string{"NoteworksServiceAway"}, []string{"NoteworksBreakerOpen"},
		},
		"a consumer paused until the stream is full": {
			4 * time.Minute, []string{"NoteworksStreamFilling"},
			[]string{"NoteworksOutboxStuck", "NoteworksRelayRestarts", "NoteworksLiveDegraded"},
		},
		"the indexer's queue locked": {
			690 * time.Second, []string{"NoteworksConsumerStuck"}, []string{"NoteworksConsumerLags"},
		},
	}
}
