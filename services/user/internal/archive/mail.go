package archive

import (
	"cmp"
	"strings"

	"gorm.io/gorm"

	"noteworks.dev/services/user/internal/workspace"
)

// resumeReminders stores the address for the links in e-mails, which a sign-in does otherwise. It
// leaves out people who have no way to sign in yet.
//
// A new workspace that forbids public links counts as a copy beside its original, such as that of a
// drill. It writes only to people who sign in there.
func (a Part) resumeReminders(tx *gorm.DB, in workspace.Workspace) error {
	isRecovery := in.OwnerID == ""
	if in.Policy.PublicLinksForbidden && !isRecovery {
		return nil
	}
	origin := cmp.Or(a.PublicURL, a.usualURL(a.Workspaces.HostOf(in)))
	return tx.Exec(`
update people set mail_origin = ?, mail_language = '' where own(workspace_id)
	and (password_hash <> '' or id in (select person_id from identities where own(workspace_id)))`, origin).Error
}

// usualURL returns the address of a host: by https, or at the port of this machine.
func (a Part) usualURL(host string) string {
	if strings.HasSuffix("."+host, ".localhost") {
		return "http://" + host + ":" + cmp.Or(a.LocalPort, "8080")
	}
	return "https://" + host
}
