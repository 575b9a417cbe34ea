import { useQuery } from '@tanstack/vue-query'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'

/** The notes whose review is due and is the person's. */
export function useReviews() {
  const { notes } = useRuntime()
  return useQuery({ queryKey: keys.reviews, queryFn: ({ signal }) => notes.reviews(signal), staleTime: 0 })
}
