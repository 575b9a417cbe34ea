import type { AuditEntry } from '@/api/gen/user'

/** All actions of the audit log, in the order of the filter. */
export const actions = [
  'session.started', 'session.refused', 'session.ended', 'password.changed', 'reset.allowed', 'account.linked',
  'factor.added', 'factor.removed', 'recovery.used', 'recovery.renewed',
  'note.shared', 'note.unshared', 'note.given', 'note.moved', 'note.restricted', 'note.unrestricted',
  'note.trashed', 'note.restored', 'note.deleted', 'note.exported', 'notes.exported',
  'note.created', 'note.edited', 'note.commented',
  'link.created', 'link.ended', 'webhook.created', 'webhook.deleted',
  'person.joined', 'person.renamed', 'person.deactivated', 'person.reactivated', 'person.deleted',
  'person.left', 'sealed.handed-over', 'sealed.deleted', 'admin.appointed', 'admin.dismissed', 'owner.changed', 'guest.changed', 'email.changed',
  'scim-token.created', 'scim-token.ended',
  'invitation.created', 'invitation.deleted',
  'group.created', 'group.changed', 'group.deleted', 'member.added', 'member.removed',
  'token.created', 'token.ended', 'workspace.created', 'workspace.changed', 'audit.downloaded',
  'archive.downloaded', 'archive.failed', 'archive.restored',
] as const

export type Action = (typeof actions)[number]

/** A newer server may know more. */
export const isKnown = (action: string): action is Action => (actions as readonly string[]).includes(action)

/** The people, groups and sites that an entry is about, besides who did it. */
export function namesIn({ actorId, objectId, objectName, details }: AuditEntry, everybody: string): string[] {
  const group = details.group === 'everybody' ? everybody : ''
  const site = details.site && `/s/${details.site}`
  const names = [objectId === actorId ? '' : objectName, details.name, details.host, group, site]
  return names.filter((name) => !!name) as string[]
}
