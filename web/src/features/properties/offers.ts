import { useQuery } from '@tanstack/vue-query'
import { computed, type ComputedRef } from 'vue'
import { useRoute } from 'vue-router'
import type { PropertyOffer } from '@/api/gen/note'
import { hasView, settingsIn } from '@/lib/markdown/view'
import { isSameName } from '@/lib/properties/value'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { boardOf } from '../layout/board'
import type { Board } from './boards'
import { useProperties } from './store'

/** The names and values that the children of a note have, the most frequent first. Empty until they are known. */
export function useOffers(
  parent: () => string | undefined,
  enabled: () => boolean,
  { unrestricted = false, deep = (): boolean => false } = {},
): ComputedRef<PropertyOffer[]> {
  const { api } = useProperties()
  const { data } = useQuery({
    queryKey: computed(() => [...keys.rows, parent() ?? '', 'offers', unrestricted, deep()]),
    queryFn: ({ signal }) =>
      api.offers(
        { parent: parent(), unrestricted: unrestricted || undefined, deep: deep(), noTemplates: true },
        signal,
      ),
    enabled: computed(enabled),
  })
  return computed(() => data.value?.items ?? [])
}

export const offeredValues = (offers: PropertyOffer[], property: string): string[] =>
  offers.filter(({ name }) => isSameName(name, property)).flatMap(({ values }) => values)

/** An empty column of a board is the value of no note, but can be chosen. */
export function withColumns(offers: PropertyOffer[], boards: Board[]): PropertyOffer[] {
  const unused = boards.filter(({ name }) => !offers.some((offer) => isSameName(name, offer.name)))
  const added = [...new Set(unused.map(({ name }) => name))].map((name) => ({ name, list: false, values: [] }))
  return [...offers, ...added].map((offer) => {
    const columns = boards.flatMap(({ name, values }) => (isSameName(name, offer.name) ? values : []))
    return { ...offer, values: [...new Set([...offer.values, ...columns])] }
  })
}

/** The offers of a parent, with the columns of its boards, also of the one beside the open card. */
export function useOffersWithColumns(
  parent: () => string | undefined,
  enabled: () => boolean,
): ComputedRef<PropertyOffer[]> {
  const { notes } = useRuntime()
  const route = useRoute()
  const offers = useOffers(parent, enabled)

  async function boardsIn(id: string, signal: AbortSignal): Promise<Board[]> {
    const { body } = await notes.read(id, { signal })
    return hasView(body) ? (await import('./boards')).boardsOf(settingsIn(body), id, parent()) : []
  }
  const owners = computed(() => [...new Set([parent()!, boardOf(route) ?? parent()!])])
  const { data: boards } = useQuery({
    queryKey: computed(() => ['board-columns', ...owners.value]),
    queryFn: async ({ signal }) => (await Promise.all(owners.value.map((id) => boardsIn(id, signal)))).flat(),
    enabled: computed(() => enabled() && !!parent()),
    staleTime: 0,
  })
  return computed(() => withColumns(offers.value, boards.value ?? []))
}
