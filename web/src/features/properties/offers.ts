import { useQuery } from '@tanstack/vue-query'
import { computed, type ComputedRef } from 'vue'
import type { PropertyOffer } from '@/api/gen/note'
import { keys } from '@/data/runtime/keys'
import { useProperties } from './store'

/** The names and values that the children of a note have, the most frequent first. Empty until they are known. */
export function useOffers(parent: () => string | undefined, enabled: () => boolean): ComputedRef<PropertyOffer[]> {
  const { api } = useProperties()
  const { data } = useQuery({
    queryKey: computed(() => [...keys.rows, parent() ?? '', 'offers']),
    queryFn: ({ signal }) => api.offers(parent(), signal),
    enabled: computed(enabled),
  })
  return computed(() => data.value?.items ?? [])
}
