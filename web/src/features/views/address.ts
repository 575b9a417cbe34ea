// What the page's address says about a view: the person's own choices, and the card that is open beside it.
import { computed, inject, type InjectionKey, type Ref } from 'vue'
import { type LocationQuery, type LocationQueryRaw, type RouteLocationRaw, useRoute, useRouter } from 'vue-router'
import { isDay } from '@/lib/markdown/day'
import { twinsAt } from '@/lib/markdown/view'
import { type Filter, readFilter, Unknown, writeFilter } from '@/lib/properties/filter'
import { maxFilters, maxSorts, type Sort } from '@/lib/properties/view'

/** What is missing is as in the view's settings. */
export interface Choices {
  /** Which view of the block. */
  tab?: number
  filters?: Filter[]
  sort?: Sort[]
  /** As YYYY-MM. */
  month?: string
}

/**
 * A key for each block of views in a note. It depends on the block's source, layouts and names, so it stays when
 * filters are saved, or when somebody adds another view above.
 */
export function keysOf(noteId: string, blocks: string[]): string[] {
  const kinds = blocks.map((source) => String(source.match(/\b(?:type|name): .*|\[\]\(.*\)/g)?.sort()))
  return kinds.map((kind, at) => {
    const text = noteId + kind + twinsAt(kinds, at)
    const hash = [...text].reduce((sum, character) => (sum * 31 + character.codePointAt(0)!) % 36 ** 5, 0)
    return hash.toString(36)
  })
}

/** An empty parameter stands for an empty list. */
const listIn = (query: LocationQuery, name: string): string[] | undefined =>
  name in query ? [query[name]].flat().flatMap((text) => text || []) : undefined

/** `block` is one of `keysOf`. What cannot be read counts as not chosen. */
export function choicesIn(query: LocationQuery, block: string): Choices {
  const [tab, filters, sort, month] = ['tab', 'filter', 'sort', 'month'].map((name) =>
    listIn(query, `${name}-${block}`),
  )
  return {
    tab: /^\d+$/.test(tab?.[0] ?? '') ? Number(tab![0]) : undefined,
    filters: filters && readable(filters.slice(0, maxFilters)),
    sort: sort?.slice(0, maxSorts).flatMap((text) => {
      const [, property, direction] = /^(.+) (asc|desc)$/.exec(text) ?? []
      return property ? { property, descending: direction === 'desc' } : []
    }),
    month: isDay(`${month?.[0]}-01`) ? month![0] : undefined,
  }
}

function readable(filters: string[]): Filter[] | undefined {
  try {
    return filters.map(readFilter)
  } catch (err) {
    if (err instanceof Unknown) return undefined
    throw err
  }
}

export function queryOf({ tab, filters, sort, month }: Choices, block: string): LocationQueryRaw {
  const listed = (texts?: string[]) => (texts && !texts.length ? '' : texts)
  return {
    [`tab-${block}`]: tab || undefined,
    [`filter-${block}`]: listed(filters?.map(writeFilter)),
    [`sort-${block}`]: listed(sort?.map(({ property, descending }) => `${property} ${descending ? 'desc' : 'asc'}`)),
    [`month-${block}`]: month,
  }
}

export type CardLink = (id: string) => RouteLocationRaw
export const cardLinkKey: InjectionKey<CardLink> = Symbol('card link')
export const useCardLink = (): CardLink => inject(cardLinkKey, (id: string) => ({ name: 'note', params: { id } }))

interface ViewAddress {
  choices: Readonly<Ref<Choices>>
  choose(change: Choices): void
  cardLink: CardLink
}

/** `noteId` has the view. */
export function useViewAddress(noteId: () => string | undefined, block: Readonly<Ref<string>>): ViewAddress {
  const route = useRoute()
  const router = useRouter()
  const choices = computed(() => choicesIn(route.query, block.value))

  function choose(change: Choices): void {
    const query = { ...route.query, ...queryOf({ ...choices.value, ...change }, block.value) }
    void router.replace({ query, hash: route.hash })
  }

  const cardLink: CardLink = (id) => ({
    name: 'note',
    params: { id },
    query: { ...route.query, board: noteId(), block: block.value },
    replace: route.query.board === noteId(), // so that Back closes the card, however many were looked at
  })
  return { choices, choose, cardLink }
}
