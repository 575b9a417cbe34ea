package plugin

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"text/tabwriter"
	"time"

	"connectrpc.com/connect"

	"noteworks.dev/operator/internal/outage"
	adminv1 "noteworks.dev/services/api/gen/admin/v1"
	"noteworks.dev/services/api/gen/admin/v1/adminv1connect"
)

// maxBusiest is how many workspaces status names.
const maxBusiest = 5

// printBusiest never fails, because status must also work without the permissions of the on-call role.
func (p *plugin) printBusiest(ctx context.Context, s *stack) {
	loads, err := p.loads(ctx, s)
	if err != nil {
		say(p.errOut, "The busiest workspaces are unknown: %s\n", explain(err))
	}
	if len(loads) == 0 {
		return
	}
	slugs := slices.SortedFunc(maps.Keys(loads), func(a, b string) int { return cmp.Compare(loads[b], loads[a]) })
	say(p.out, "\nThe busiest workspaces of %s, by their requests in progress during the last minute:\n", s)
	table := tabwriter.NewWriter(p.out, 0, 0, 2, ' ', 0)
	for _, slug := range slugs[:min(len(slugs), maxBusiest)] {
		say(table, "  %s\t%.2f\n", slug, loads[slug])
	}
	_ = table.Flush() // errors are ignored, as in say
}

// loads adds up what the ready replicas of the note service report, by slug.
func (p *plugin) loads(ctx context.Context, s *stack) (map[string]float64, error) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	loads := map[string]float64{}
	for i, pod := range s.pods {
		if pod.Labels[labelPart] != "note" || !outage.IsReady(pod) {
			continue
		}
		server, err := p.reach(ctx, &s.pods[i], s.account(asOnCall))
		if err != nil {
			return nil, err
		}
		req := connect.NewRequest(&adminv1.GetLoadRequest{})
		req.Header().Set("Authorization", "Bearer "+server.Token)
		load, err := adminv1connect.NewLoadServiceClient(http.DefaultClient, server.URL).GetLoad(ctx, req)
		if err != nil {
			return nil, fmt.Errorf("ask the pod %s: %w", pod.Name, err)
		}
		for _, w := range load.Msg.GetWorkspaces() {
			loads[cmp.Or(w.GetSlug(), w.GetWorkspaceId())] += w.GetRequests()
		}
	}
	return loads, nil
}
