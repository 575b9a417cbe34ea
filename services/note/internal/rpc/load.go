package rpc

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"connectrpc.com/connect"

	adminv1 "noteworks.dev/services/api/gen/admin/v1"
	"noteworks.dev/services/api/gen/admin/v1/adminv1connect"
	"noteworks.dev/services/internal/admin"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/note/internal/admission"
	"noteworks.dev/services/note/internal/directory"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// maxBusiest limits the workspaces in a response.
const maxBusiest = 10

// MountLoad adds LoadService to s, for operators.
func MountLoad(s *rpc.Server, admit *admission.Controller, db *postgres.DB) {
	s.Mount(adminv1connect.NewLoadServiceHandler(load{admit, db}, s.Options()...))
	admin.Allow(s, adminv1connect.LoadServiceGetLoadProcedure)
}

type load struct {
	admission *admission.Controller
	db        *postgres.DB
}

// GetLoad implements the RPC.
func (l load) GetLoad(
	ctx context.Context, _ *connect.Request[adminv1.GetLoadRequest],
) (*connect.Response[adminv1.Load], error) {
	loads := l.admission.Loads()
	ids := slices.SortedFunc(maps.Keys(loads), func(a, b string) int { return cmp.Compare(loads[b], loads[a]) })
	var busiest []*adminv1.WorkspaceLoad
	for _, id := range ids[:min(len(ids), maxBusiest)] {
		w, _ := postgres.Get(ctx, l.db, note.WorkspaceID(id), directory.ThisWorkspace) // the id alone helps, too
		busiest = append(busiest, &adminv1.WorkspaceLoad{WorkspaceId: id, Slug: w.Slug, Requests: loads[id]})
	}
	return connect.NewResponse(&adminv1.Load{Workspaces: busiest}), nil
}
