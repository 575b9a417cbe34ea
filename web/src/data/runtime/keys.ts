import type { QueryKey } from '@tanstack/vue-query'
import type { View } from '@/api/notes'
import type { AuditFilter, PeopleFilter } from '@/api/people'

/** Selects a list of notes: a view, and optionally one tag. */
export interface NoteFilter {
  view: View
  tag?: string
}

/** Cache keys of the queries. */
export const keys = {
  notes: ['notes'] as const,
  lists: ['notes', 'list'] as const,
  list: (filter: NoteFilter) => ['notes', 'list', filter.view, filter.tag ?? ''] as const,
  backlinks: (id: string) => ['notes', 'search', id, 'backlinks'] as const,
  searches: ['notes', 'search'] as const,
  search: (q: string, match: 'all' | 'best' = 'all') => ['notes', 'search', q, match] as const,
  /** What the page of results shows. */
  results: ['notes', 'results'] as const,
  templates: ['notes', 'templates'] as const,
  tree: ['tree'] as const,
  /** The notes of a section of the rail, or the children of a note. */
  level: (of: string) => ['tree', of] as const,
  paths: ['path'] as const,
  path: (id: string) => ['path', id] as const,
  /** The entries of notes that were moved to the trash a moment ago. */
  trashed: ['trashed'] as const,
  trashedChildren: (id: string) => ['trashedChildren', id] as const,
  note: (id: string) => ['note', id] as const,
  shares: (id: string) => ['shares', id] as const,
  readers: (id: string) => ['readers', id] as const,
  groupShares: (id: string) => ['groupShares', id] as const,
  withheld: (id: string) => ['withheld', id] as const,
  publicAbove: (id: string) => ['publicAbove', id] as const,
  /** All that say who sees a note. */
  access: (id: string): QueryKey[] =>
    [keys.shares(id), keys.groupShares(id), keys.readers(id), keys.publicAbove(id), keys.pendingShares(id)],
  accessRequests: (id: string) => ['accessRequests', id] as const,
  threads: (id: string) => ['threads', id] as const,
  links: (id: string) => ['links', id] as const,
  revisions: (id: string) => ['revisions', id] as const,
  revision: (id: string, version: number) => ['revision', id, version] as const,
  tags: ['tags'] as const,
  changesSince: (id: string, version = 0) => ['changesSince', id, version] as const,
  tasks: ['tasks'] as const,
  reviews: ['tasks', 'reviews'] as const,
  home: ['home'] as const,
  homeList: (name: 'pinned' | 'changed') => ['home', name] as const,
  /** The notes that the person has opened last. */
  opened: (ids: string[]) => ['home', 'opened', ids] as const,
  /** The copy of the pinned notes on this device. Reading it brings the copy up to date. */
  device: ['device'] as const,
  /** The rows of tables and boards, and the properties that are offered. */
  rows: ['rows'] as const,
  notifications: ['notifications'] as const,
  notificationLevel: (id: string) => ['notificationLevel', id] as const,
  people: ['people'] as const,
  peopleLists: ['people', 'list'] as const,
  peopleList: (filter: PeopleFilter) => ['people', 'list', filter] as const,
  groups: ['groups'] as const,
  invitations: ['invitations'] as const,
  sites: ['sites'] as const,
  linksOf: (person: string) => ['sites', person] as const,
  joinLinks: ['join-links'] as const,
  pendingShares: (id: string) => ['invitations', id] as const,
  admission: ['admission'] as const,
  backup: ['backup'] as const,
  scim: ['scim'] as const,
  sessions: ['sessions'] as const,
  factors: ['factors'] as const,
  apps: ['apps'] as const,
  webhooks: ['webhooks'] as const,
  deliveries: (id: string) => ['deliveries', id] as const,
  tokens: ['tokens'] as const,
  audit: (filter: AuditFilter) => ['audit', filter] as const,
  workspace: ['workspace'] as const,
}

/** The filter of a list's key. */
export const filterOf = ([, , view, tag]: QueryKey): NoteFilter => ({ view: view as View, tag: (tag as string) || undefined })
