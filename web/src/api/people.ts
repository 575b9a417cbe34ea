import { everyPage } from './notes'
import type { Send } from './http'
import type {
  Admission,
  AdmissionChoice,
  ApiToken,
  ApiTokenDraft,
  ApiTokenList,
  ApiTokenWithSecret,
  AuditEntryList,
  Check,
  EmailChange,
  GroupChange,
  SignInCheck,
  GroupItem,
  GroupList,
  Invitation,
  InvitationDraft,
  InvitationList,
  InvitationWithCode,
  JoinLinkList,
  JoinLinkWithCode,
  Link,
  LinkDraft,
  LinkList,
  LinkWithAddress,
  ManagedSiteList,
  SiteList,
  NewGroup,
  OpenedInvitation,
  OpenSession,
  OpenSessionList,
  PasswordResetCode,
  PendingShareList,
  ProfileChange,
  Push,
  PushSubscription,
  Scim,
  ScimToken,
  User,
  UserChange,
  UserLinks,
  UserList,
  Workspace,
} from './gen/user'

const at = (id: string) => `/api/v1/users/${encodeURIComponent(id)}`
const links = (note: string) => `/api/v1/notes/${encodeURIComponent(note)}/links`
const pending = (note: string, invitation = '') =>
  `/api/v1/notes/${encodeURIComponent(note)}/invitations${invitation && '/' + encodeURIComponent(invitation)}`
const group = (id: string) => `/api/v1/groups/${encodeURIComponent(id)}`

/** Selects entries of the audit log. Times are ISO dates; `to` is exclusive. */
export interface AuditFilter {
  action?: string
  person?: string
  from?: string
  to?: string
}

/** Selects people by a part of their name or the beginning of their address, and by the id of a group. */
export interface PeopleFilter {
  q: string
  group?: string
}

/** Milliseconds that a long download may take. */
const downloadTimeout = 600_000

export type PeopleApi = ReturnType<typeof peopleApi>

/** The REST API for people. Nothing is cached here. */
export function peopleApi(send: Send) {
  return {
    updateMe: (change: ProfileChange) => send<User>('/api/v1/me', { method: 'PATCH', body: change }),
    /** Sends a link to the new address. */
    requestEmail: (body: EmailChange) => send<void>('/api/v1/me/email', { method: 'POST', body }),
    confirmEmail: (code: string) => send<User>('/api/v1/me/email', { method: 'PUT', body: { code } }),
    me: () => send<User>('/api/v1/me'),
    /** Where this person is signed in, the latest used first. */
    sessions: (signal?: AbortSignal) => send<OpenSessionList>('/api/v1/me/sessions', { signal }).then((list): OpenSession[] => list.items),
    endSession: (id: string) => send<void>(`/api/v1/me/sessions/${encodeURIComponent(id)}`, { method: 'DELETE' }),
    endOtherSessions: () => send<void>('/api/v1/me/sessions', { method: 'DELETE' }),
    /** Whether this session's browser is told of new notifications, and the key to subscribe with. */
    push: () => send<Push>('/api/v1/me/push'),
    subscribe: (subscription: PushSubscription) => send<void>('/api/v1/me/push', { method: 'PUT', body: subscription }),
    unsubscribe: () => send<void>('/api/v1/me/push', { method: 'DELETE' }),
    /** API tokens of this person, newest first. */
    tokens: (signal?: AbortSignal) => send<ApiTokenList>('/api/v1/me/tokens', { signal }).then((list): ApiToken[] => list.items),
    /** Only this answer has the token itself. */
    createToken: (draft: ApiTokenDraft) => send<ApiTokenWithSecret>('/api/v1/me/tokens', { method: 'POST', body: draft }),
    endToken: (id: string) => send<void>(`/api/v1/me/tokens/${encodeURIComponent(id)}`, { method: 'DELETE' }),
    /** Public links of a note, newest first. */
    links: (note: string, signal?: AbortSignal) => send<LinkList>(links(note), { signal }).then((list): Link[] => list.items),
    /** Only this answer has the address. */
    createLink: (note: string, draft: LinkDraft) => send<LinkWithAddress>(links(note), { method: 'POST', body: draft }),
    /** Replaces the note's site of that name, also that of another person. */
    publishSite: (note: string, site: string) =>
      send<LinkWithAddress>(links(note), { method: 'POST', body: { role: 'viewer', site } satisfies LinkDraft }),
    /** The addresses of a note in the sites of notes above it. */
    sitePages: (note: string, signal?: AbortSignal) =>
      send<SiteList>(`/api/v1/notes/${encodeURIComponent(note)}/sites`, { signal }).then((list) => list.items),
    /** All sites of the workspace, for administrators. */
    sites: (signal?: AbortSignal) => send<ManagedSiteList>('/api/v1/sites', { signal }).then((list) => list.items),
    endSite: (name: string) => send<void>(`/api/v1/sites/${encodeURIComponent(name)}`, { method: 'DELETE' }),
    endLink: (note: string, id: string) => send<void>(`${links(note)}/${encodeURIComponent(id)}`, { method: 'DELETE' }),
    find: (q: string, signal?: AbortSignal) =>
      send<UserList>('/api/v1/users', { query: { q, limit: 8 }, signal }).then((page) => page.items),
    withEmail: (email: string, signal?: AbortSignal) =>
      send<UserList>('/api/v1/users', { query: { email }, signal }).then((page) => page.items),
    /** Up to 100 people. */
    withIds: (ids: string[]) => send<UserList>('/api/v1/users', { query: { ids: ids.join(','), limit: 100 } }).then((page) => page.items),
    /** A page of people, by name. */
    list: ({ q, group }: PeopleFilter, cursor?: string, signal?: AbortSignal) =>
      send<UserList>('/api/v1/users', { query: { q: q || undefined, group, cursor }, signal }),
    /** What ends or is paused when the person is deactivated. */
    linksOf: (id: string, signal?: AbortSignal) => send<UserLinks>(`${at(id)}/links`, { signal }),
    deactivate: (id: string) => send<void>(`${at(id)}/deactivate`, { method: 'POST' }),
    reactivate: (id: string) => send<void>(`${at(id)}/reactivate`, { method: 'POST' }),
    /** Returns a code with which the person can replace a forgotten password. */
    allowPasswordReset: (id: string) => send<PasswordResetCode>(`${at(id)}/password-reset`, { method: 'POST' }),
    remove: (id: string) => send<void>(at(id), { method: 'DELETE' }),
    change: (id: string, body: UserChange) => send<User>(at(id), { method: 'PATCH', body }),
    /** The successor gets the notes that the person shared. The others are sealed. */
    leave: (id: string, successor: string) => send<void>(at(id), { method: 'DELETE', query: { successor } }),
    handOverSealed: (id: string, userId: string) => send<void>(`${at(id)}/hand-over`, { method: 'POST', body: { userId } }),
    handOverWorkspace: (userId: string) => send<void>('/api/v1/workspace/owner', { method: 'PUT', body: { userId } }),
    scim: (signal?: AbortSignal) => send<Scim>('/api/v1/scim-token', { signal }),
    /** Replaces an earlier one. */
    createScimToken: () => send<ScimToken>('/api/v1/scim-token', { method: 'POST' }),
    endScimToken: () => send<void>('/api/v1/scim-token', { method: 'DELETE' }),
    groups: (signal?: AbortSignal) => send<GroupList>('/api/v1/groups', { signal }).then((list): GroupItem[] => list.items),
    createGroup: (group: NewGroup) => send<GroupItem>('/api/v1/groups', { method: 'POST', body: group }),
    changeGroup: (id: string, change: GroupChange) => send<GroupItem>(group(id), { method: 'PATCH', body: change }),
    deleteGroup: (id: string) => send<void>(group(id), { method: 'DELETE' }),
    admission: (signal?: AbortSignal) => send<Admission>('/api/v1/admission', { signal }),
    checkSignIn: (body: SignInCheck) => send<Check>('/api/v1/checks/sign-in', { method: 'POST', body }),
    checkMail: () => send<Check>('/api/v1/checks/mail', { method: 'POST' }),
    setAdmission: (choice: AdmissionChoice) => send<Admission>('/api/v1/admission', { method: 'PUT', body: choice }),
    /** At most one, without its code. */
    joinLinks: (signal?: AbortSignal) => send<JoinLinkList>('/api/v1/join-links', { signal }).then((list) => list.items),
    /** Replaces an earlier one. */
    createJoinLink: (expiresInDays: number) => send<JoinLinkWithCode>('/api/v1/join-links', { method: 'POST', body: { expiresInDays } }),
    endJoinLink: (id: string) => send<void>(`/api/v1/join-links/${encodeURIComponent(id)}`, { method: 'DELETE' }),
    /** Open invitations. Their codes are missing: only `invite` returns a code. */
    invitations: (signal?: AbortSignal) => everyPage<Invitation>((cursor) =>
      send<InvitationList>('/api/v1/invitations', { query: { cursor, limit: 100 }, signal })),
    /** The invited people who get a note when they join. */
    pendingShares: (note: string, signal?: AbortSignal) =>
      send<PendingShareList>(pending(note), { signal }).then((list) => list.items),
    sharePending: (note: string, invitation: string, role: string) =>
      send<void>(pending(note, invitation), { method: 'PUT', body: { role } }),
    unsharePending: (note: string, invitation: string) => send<void>(pending(note, invitation), { method: 'DELETE' }),
    invite: (body: InvitationDraft & { replace: boolean }) =>
      send<InvitationWithCode>('/api/v1/invitations', { method: 'POST', body }),
    /** A page of the audit log, newest first. */
    audit: (filter: AuditFilter, cursor?: string, signal?: AbortSignal) =>
      send<AuditEntryList>('/api/v1/audit', { query: { ...filter, cursor }, signal }),
    /** All entries that match. */
    downloadAudit: (filter: AuditFilter, format: 'csv' | 'jsonl') =>
      send<Blob>('/api/v1/audit/download', { query: { ...filter, format }, file: true, timeout: downloadTimeout }),
    uninvite: (id: string) => send<void>(`/api/v1/invitations/${encodeURIComponent(id)}`, { method: 'DELETE' }),
  }
}

/**
 * The workspace of this host name. Needs no session. Throws 404 workspace-not-found if there is
 * none.
 */
export const readWorkspace = (send: Send) => send<Workspace>('/api/v1/workspace')

export const openInvitation = (send: Send, code: string) =>
  send<OpenedInvitation>('/api/v1/auth/invitation', { method: 'POST', body: { code } })

export const sendInvitation = (send: Send, email: string) =>
  send<void>('/api/v1/auth/send-invitation', { method: 'POST', body: { email } })

/** Sends a link for a new password by e-mail, if the address has an account. Needs no session. */
export const sendPasswordReset = (send: Send, email: string) => send<void>('/api/v1/auth/send-password-reset', { method: 'POST', body: { email } })
