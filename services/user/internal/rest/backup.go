package rest

import (
	"context"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/user/internal/rest/call"
)

// GetBackupStatus tells when the workspace was last backed up.
func (a *API) GetBackupStatus(
	ctx context.Context, _ userrest.GetBackupStatusRequestObject,
) (userrest.GetBackupStatusResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	status, err := a.Workspaces.BackupStatus(ctx, call.Actor(ctx))
	if err != nil {
		return nil, err
	}
	return userrest.GetBackupStatus200JSONResponse{
		BackedUpAt: status.At, Failure: call.UnlessZero(string(status.Failure)), Overdue: status.Overdue,
	}, nil
}
