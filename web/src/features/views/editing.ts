import type { PropertyOffer, Row } from '@/api/gen/note'
import { t } from '@/i18n'
import { useAttempt } from '@/ui/attempt'
import { useNotices } from '@/ui/notices'
import { builtIn, type Filter } from '@/lib/properties/filter'
import { blockWith } from '@/lib/properties/set'
import type { Value } from '@/lib/properties/value'
import type { View } from '@/lib/properties/view'
import { useNoteCache } from '@/data/cache/cache'
import { useRefresh } from '@/data/cache/refresh'
import { useLive } from '@/data/live/store'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { useProperties } from '../properties/store'
import { currentViewer, passingValue } from './filters'
import type { Placement } from './rows'
import { titleOf } from './words'

/** What people do with the rows of a view. */
export interface Editing {
  /** Why a property of a row cannot be changed; undefined if it can. */
  whyNot(row: Row, property: string): string | undefined
  /** Says that, and returns whether there is a reason. */
  refuses(row: Row, property: string): boolean
  set(row: Row, name: string, value: Value, previous?: Value): void
  place(placement: Placement): Promise<boolean>
  /** Adds a child that the view's filters let through, in a column of a board. Returns whether it was saved. */
  create(view: View, title: string, column?: string): Promise<boolean>
}

export function useRowEditing(parent: () => string | undefined, offers: () => PropertyOffer[]): Editing {
  const { notes } = useRuntime()
  const store = useProperties()
  const cache = useNoteCache()
  const refresh = useRefresh()
  const live = useLive()
  const notices = useNotices()
  const attempt = useAttempt()

  function whyNot(row: Row, property: string): string | undefined {
    if (builtIn.includes(property)) return t('noteView.fixed')
    if (!row.canEdit) return t('noteView.readOnly', { title: titleOf(row) })
    return live.trouble === 'offline' ? t('noteView.offline') : undefined
  }

  function refuses(row: Row, property: string): boolean {
    const reason = whyNot(row, property)
    if (reason) notices.showOnce(reason)
    return !!reason
  }

  /** `tags` means the tags of the notes, unless they have such a property. */
  const asksForTag = ({ property, value, not }: Filter) =>
    property === 'tags' && !!value && !not && !offers().some(({ name }) => name === property)

  function valuesFor({ filters, groupBy }: View, column = ''): [string, Value][] {
    const wanted = filters.filter((filter) => !filter.not && !asksForTag(filter))
    const texts = new Map(wanted.map((filter) => [filter.property, passingValue(filter, currentViewer())]))
    if (groupBy) texts.set(groupBy.property, column)
    const isList = (name: string) => offers().find((offer) => offer.name === name)?.list
    const given = [...texts].filter(([name, text]) => text && !builtIn.includes(name))
    return given.map(([name, text]) => [name, isList(name) ? [text] : text])
  }

  const create: Editing['create'] = (view, title, column) =>
    attempt(async () => {
      const values = valuesFor(view, column)
      const tags = view.filters.filter(asksForTag).map(({ value }) => value!.replace(/^#/, ''))
      const note = await notes.create({ parentId: parent(), title, tags, body: blockWith(values).block })
      for (const [name, value] of values) store.remember({ noteId: note.id, name, value, version: note.version })
      cache.add(note)
      refresh.stale(keys.rows)
    })

  const set: Editing['set'] = ({ id }, name, value, previous) => void store.set({ noteId: id, name, value, previous })

  const place: Editing['place'] = ({ id, after }) =>
    attempt(async () => {
      cache.store(await notes.move(id, { parentId: parent()!, after }))
      cache.tree.stale()
    })

  return { whyNot, refuses, set, place, create }
}
