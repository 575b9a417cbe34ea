import { useQuery } from '@tanstack/vue-query'
import { computed, type ComputedRef } from 'vue'
import type { PropertyOffer } from '@/api/gen/note'
import { hasView } from '@/lib/markdown/view'
import { isSameName } from '@/lib/properties/value'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { useProperties } from './store'

/** The names and values that the children of a note have, the most frequent first. Empty until they are known. */
export function useOffers(
  parent: () => string | undefined,
  enabled: () => boolean,
  { unrestricted = false } = {},
): ComputedRef<PropertyOffer[]> {
  const { api } = useProperties()
  const { data } = useQuery({
    queryKey: computed(() => [...keys.rows, parent() ?? '', 'offers', unrestricted]),
    queryFn: ({ signal }) => api.offers({ parent: parent(), unrestricted: unrestricted || undefined }, signal),
    enabled: computed(enabled),
  })
  return computed(() => data.value?.items ?? [])
}

export const offeredValues = (offers: PropertyOffer[], property: string): string[] =>
  offers.filter(({ name }) => isSameName(name, property)).flatMap(({ values }) => values)

/** Adds the columns of the boards in a parent to its offers. An empty column is the value of no child. */
export function useOffersWithColumns(
  parent: () => string | undefined,
  enabled: () => boolean,
): ComputedRef<PropertyOffer[]> {
  const { notes } = useRuntime()
  const offers = useOffers(parent, enabled)
  const { data: boards } = useQuery({
    queryKey: computed(() => ['board-columns', parent()]),
    async queryFn({ signal }) {
      const { body } = await notes.read(parent()!, { signal })
      return hasView(body) ? (await import('./boards')).boardsIn(body) : []
    },
    enabled: computed(() => enabled() && !!parent()),
    staleTime: 0,
  })
  return computed(() =>
    offers.value.map((offer) => {
      const columns = (boards.value ?? []).flatMap(({ name, values }) => (isSameName(name, offer.name) ? values : []))
      return { ...offer, values: [...new Set([...offer.values, ...columns])] }
    }),
  )
}
