import type { Note, PropertyOffer, Row } from '@/api/gen/note'
import { t } from '@/i18n'
import { useAttempt } from '@/ui/attempt'
import { useNotices } from '@/ui/notices'
import { findBlock } from '@/lib/markdown/frontMatter'
import { builtIn, type Filter } from '@/lib/properties/filter'
import { propertiesIn } from '@/lib/properties/read'
import { blockWith, setProperty } from '@/lib/properties/set'
import { isSameName, textsOf, type Value } from '@/lib/properties/value'
import type { View } from '@/lib/properties/view'
import { useNoteCache } from '@/data/cache/cache'
import { useRefresh } from '@/data/cache/refresh'
import { useLive } from '@/data/live/store'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { useProperties } from '../properties/store'
import { useCreating } from '../tree/creating'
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
  /** Adds a child that the view's filters should let through, in a column or on a day. Returns whether it was saved. */
  create(view: View, title: string, column?: string): Promise<boolean>
  /** The same from a template. */
  copy(view: View, template: string, column?: string): Promise<boolean>
}

export function useRowEditing(
  parent: () => string | undefined,
  offers: () => PropertyOffer[],
  added: (note: Note, isCopy: boolean) => void,
): Editing {
  const creating = useCreating()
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
    if (row.locked || row.retired) return t('noteView.locked', { title: titleOf(row) })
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

  function valuesFor({ filters, groupBy, date }: View, column = ''): [string, Value][] {
    const wanted = filters.filter((filter) => !filter.not && !asksForTag(filter))
    const given = wanted.map((filter): [string, string] => [filter.property, passingValue(filter, currentViewer())])
    const placing = groupBy?.property ?? date
    if (placing) given.push([placing, column])
    const isList = (name: string) => offers().find((offer) => offer.name === name)?.list
    const values = new Map<string, Value>()
    for (const [name, text] of given.filter(([name, text]) => text && !builtIn.includes(name))) {
      values.set(name, isList(name) ? [...new Set([...textsOf(values.get(name)), text])] : text)
    }
    return [...values]
  }

  const tagsFor = ({ filters }: View) => filters.filter(asksForTag).map(({ value }) => value!.replace(/^#/, ''))

  function show(note: Note, values: [string, Value][], isCopy: boolean): void {
    for (const [name, value] of values) store.remember({ noteId: note.id, name, value, version: note.version })
    cache.add(note)
    refresh.stale(keys.rows)
    added(note, isCopy)
  }

  const create: Editing['create'] = (view, title, column) =>
    attempt(async () => {
      const values = valuesFor(view, column)
      const body = blockWith(values).block
      show(await notes.create({ parentId: parent(), title, tags: tagsFor(view), body }), values, false)
    })

  const copy: Editing['copy'] = (view, template, column) =>
    attempt(async () => {
      const placing = view.groupBy?.property ?? view.date ?? ''
      const note = await creating.fromTemplate(template, parent(), ({ body = '', tags = [] }) => ({
        body: valuesFor(view, column).reduce((text, one) => withValue(text, one, one[0] === placing), body),
        tags: [...new Set([...tags, ...tagsFor(view)])],
      }))
      show(note, [], true)
    })

  const set: Editing['set'] = ({ id }, name, value, previous) => void store.set({ noteId: id, name, value, previous })

  const place: Editing['place'] = ({ id, after }) =>
    attempt(async () => {
      cache.store(await notes.move(id, { parentId: parent()!, after }))
      cache.tree.stale()
    })

  return { whyNot, refuses, set, place, create, copy }
}

/** A list gets more items. Another value that the text has already stays, unless `replaces` is set. */
function withValue(text: string, [name, value]: [string, Value], replaces: boolean): string {
  const own = propertiesIn(findBlock(text)).find((one) => isSameName(one.name, name))
  const had = textsOf(own?.value)
  const isList = Array.isArray(own?.value)
  if (had.length && !isList && !replaces) return text
  return setProperty(text, own?.name ?? name, isList ? [...new Set([...had, ...textsOf(value)])] : value) ?? text
}
