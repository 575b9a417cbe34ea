package rpc

import (
	"context"

	"connectrpc.com/connect"

	adminv1 "noteworks.dev/services/api/gen/admin/v1"
	"noteworks.dev/services/api/gen/admin/v1/adminv1connect"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/user/internal/workspace"
)

// MountBackups adds the procedure by which a backup reports its outcome.
func MountBackups(s *rpc.Server, workspaces *workspace.Workspaces) {
	s.Mount(adminv1connect.NewBackupServiceHandler(backupService{workspaces}, s.Options()...))
	transfer.Allow(s, adminv1connect.BackupServiceRecordBackupProcedure)
}

type backupService struct{ workspaces *workspace.Workspaces }

func (s backupService) RecordBackup(
	ctx context.Context, req *connect.Request[adminv1.RecordBackupRequest],
) (*connect.Response[adminv1.RecordBackupResponse], error) {
	var failure workspace.BackupFailure
	switch req.Msg.GetOutcome() {
	case adminv1.BackupOutcome_BACKUP_OUTCOME_WRITTEN:
	case adminv1.BackupOutcome_BACKUP_OUTCOME_NO_ROOM:
		failure = workspace.BackupNoRoom
	default:
		failure = workspace.BackupFailed
	}
	if err := s.workspaces.RecordBackup(ctx, req.Msg.GetWorkspace(), failure); err != nil {
		return nil, err
	}
	return connect.NewResponse(&adminv1.RecordBackupResponse{}), nil
}
