// Package forward records the hosts whose workspace runs in another stack, so that this stack's
// gateway can forward their requests there. Imports gorm, pg and the package of workspaces.
package forward

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

type forward struct {
	Host   string `gorm:"primaryKey"`
	Claim  string
	Target string
}

// WorkspaceColumn implements pg.WorkspaceColumner: the workspace is in another stack.
func (forward) WorkspaceColumn() string { return "" }

// Service contains the use cases for forwarded hosts.
type Service struct {
	DB         *pg.DB
	Workspaces *workspace.Workspaces
}

// Set makes hosts the only ones that are forwarded for the workspace claim. It takes a host over from
// another forwarded workspace, because the operator has already decided between the two.
func (s Service) Set(ctx context.Context, claim tenant.ID, hosts []string, target string) error {
	if len(hosts) > 0 && !httpserver.IsOrigin(target) {
		return errs.Invalid("invalid-host", "A target must be an origin, such as http://gateway:8084.").WithField("target")
	}
	wanted := make([]forward, len(hosts))
	for i, host := range hosts {
		if err := s.requireFree(ctx, host); err != nil {
			return err
		}
		wanted[i] = forward{Host: host, Claim: string(claim), Target: target}
	}
	return s.DB.Tx(ctx, func(tx *gorm.DB) error {
		var have []forward
		if err := tx.Where("claim = ?", string(claim)).Find(&have).Error; err != nil || same(have, wanted) {
			return err
		}
		if err := tx.Where("claim = ?", string(claim)).Delete(&forward{}).Error; err != nil || len(wanted) == 0 {
			return err
		}
		return tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(wanted).Error
	})
}

// requireFree returns workspace.ErrHostTaken if host leads to a workspace of this stack that is in use.
func (s Service) requireFree(ctx context.Context, host string) error {
	if !workspace.IsHostName(host) {
		return errs.Invalid("invalid-host", "A host must be a complete domain name in lower case, such as notes.example.org.").WithField("hosts")
	}
	id, err := s.Workspaces.OfHost(ctx, host)
	if errors.Is(err, workspace.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	local, err := s.Workspaces.Get(ctx, id)
	if err != nil || local.Released() || local.Policy.Moving {
		return err
	}
	return workspace.ErrHostTaken
}

func same(a, b []forward) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(f forward) bool { return !slices.Contains(b, f) })
}

// Find returns the target of host, or "" if it is not forwarded.
func (s Service) Find(ctx context.Context, host string) (string, error) {
	if !workspace.IsHostName(host) {
		return "", nil
	}
	var found forward
	err := s.DB.Tx(ctx, func(tx *gorm.DB) error { return tx.Where("host = ?", host).Limit(1).Find(&found).Error })
	if err != nil {
		return "", fmt.Errorf("find the forward: %w", err)
	}
	return found.Target, nil
}
