import { useQueryClient } from '@tanstack/vue-query'
import type { Note } from '@/api/gen/note'
import { t } from '@/i18n'
import { useAttempt } from '@/ui/attempt'
import { fold } from '@/ui/fold'
import { useNotices } from '@/ui/notices'
import { keys } from '@/data/runtime/keys'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import type { Mentionable, Sources } from '../editor/menus/complete'
import { useGroupName } from '../sharing/queries'

const most = 6

/** The first of whose name a part begins so. */
export function matching<T extends Mentionable>(people: T[], wanted: string): T[] {
  const begin = fold(wanted).text
  return people.filter(({ name }) => ` ${fold(name).text}`.includes(` ${begin}`)).slice(0, most)
}

/** Finds notes to link to, and people and groups to mention. Those who see the note come first. */
export function useMentionable(noteId: () => string | undefined): Sources {
  const { notes, people } = useRuntime()
  const client = useQueryClient()
  const session = useSession()
  const notices = useNotices()
  const nameOfGroup = useGroupName()
  const attempt = useAttempt()
  const noteOf = (id: string) => client.getQueryData<Note>(keys.note(id))

  async function find(begin: string): Promise<Mentionable[]> {
    const id = noteId()
    if (!id) return []
    const [shares, groupShares] = await Promise.all([
      client.fetchQuery({ queryKey: keys.shares(id), queryFn: ({ signal }) => notes.shares(id, signal) }),
      client.fetchQuery({ queryKey: keys.groupShares(id), queryFn: ({ signal }) => notes.groupShares(id, signal) }),
    ])
    // The members of groups are too many to keep here.
    const members = groupShares.length ? (await notes.readers(id, { q: begin })).items.filter(({ ownRole }) => !ownRole) : []
    const { owner, role = 'viewer' } = noteOf(id) ?? {}
    const readers = [
      ...(owner ? [owner] : []),
      ...[...shares, ...members].map(({ userId, name, role }) => ({ id: userId, name, readOnly: role !== 'editor' })),
      ...groupShares.map((one) => ({ id: one.groupId, name: nameOfGroup(one), group: true })),
    ]
    const known = new Set(readers.map((one) => one.id)).add(session.user?.id ?? '')
    const me = session.user ? [{ id: session.user.id, name: session.user.name }] : []
    const found: Mentionable[] = matching([...readers.filter((one) => one.id !== session.user?.id), ...me], begin)
    if (!begin || found.length >= most || !['owner', 'editor'].includes(role)) return found
    const [others, groups] = await Promise.all([people.find(begin), client.fetchQuery({ queryKey: keys.groups, queryFn: ({ signal }) => people.groups(signal) })])
    const outside = [
      ...others.filter((one) => one.active).map(({ id, name }) => ({ id, name, outside: true })),
      ...matching(groups, begin).map(({ id, name }) => ({ id, name, group: true, outside: true })),
    ]
    return [...found, ...outside.filter((one) => !known.has(one.id)).slice(0, most - found.length)]
  }

  /** Offers to share the note with somebody who was mentioned and does not see it, or cannot tick their task. */
  function offerShare({ id: who, name, group, outside, readOnly }: Mentionable, assigns: boolean): void {
    const id = noteId()
    const mustEdit = assigns && !group
    if (!id || !(outside || (mustEdit && readOnly))) return
    const role = mustEdit ? 'editor' : 'commenter'
    const share = () =>
      attempt(async () => {
        await (group ? notes.shareWithGroup(id, who, role) : notes.share(id, who, role))
        await Promise.all([client.invalidateQueries({ queryKey: keys.shares(id) }), client.invalidateQueries({ queryKey: keys.groupShares(id) })])
        notices.show(t(`share.added.${role}`, { name }))
      })
    if (mustEdit) notices.show(t('comments.cannotTick', { name }), { label: t('comments.letEdit'), run: share })
    else notices.show(t('comments.outside', { name }), { label: t('share.add'), run: share })
  }

  async function notesWith(words: string) {
    const { items } = await notes.list({ q: words || undefined, limit: 8 })
    return items.filter(({ id, title }) => title && id !== noteId())
  }

  return { people: find, mentioned: offerShare, outside: t('comments.noAccess'), notes: notesWith }
}
