import type { Workspace } from '@/api/gen/user'
import type { Capability } from '@/data/session/store'

/** Each section has the path `/settings/<section>`. */
export type Section =
  | `account/${'profile' | 'notifications' | 'security' | 'apps' | 'webhooks' | 'appearance'}`
  | `workspace/${'joining' | 'security' | 'sites' | 'backup' | 'connections' | 'provisioning'}`

/** The sections that a person can use, in the order of the navigation. */
export function sectionsFor(can: (what: Capability) => boolean, workspace: Partial<Workspace> = {}): Section[] {
  const manages = can('manage-settings')
  const usable: Record<Section, unknown> = {
    'account/profile': true,
    'account/notifications': workspace.sendsMail || workspace.sendsPush,
    'account/security': true,
    'account/apps': true,
    'account/webhooks': can('share'),
    'account/appearance': true,
    'workspace/joining': manages,
    'workspace/security': manages,
    'workspace/sites': manages,
    'workspace/backup': manages,
    'workspace/connections': manages && (workspace.identityProvider || workspace.sendsMail),
    'workspace/provisioning': can('provision'),
  }
  return (Object.keys(usable) as Section[]).filter((section) => usable[section])
}

/** Links to `/settings` name their section by a fragment. The server sends `#email=…` and `#answer=…`. */
const byFragment: Record<string, Section> = {
  email: 'account/profile',
  factors: 'account/security',
  sessions: 'account/security',
  apps: 'account/apps',
  tokens: 'account/apps',
  webhooks: 'account/webhooks',
  admission: 'workspace/joining',
  answer: 'workspace/connections',
  scim: 'workspace/provisioning',
}

/** The section that an address shows: the one it names if that is usable, or else the first of its area or of all. */
export function sectionAt(usable: Section[], area: string, name: string, hash: string): Section {
  const named = area ? `${area}/${name}` : byFragment[/\w+/.exec(hash)?.[0] ?? '']
  return usable.find((section) => section === named) ?? usable.find((section) => section.startsWith(area)) ?? usable[0]!
}
