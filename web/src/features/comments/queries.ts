import { useQuery } from '@tanstack/vue-query'
import { computed } from 'vue'
import { keys } from '@/data/runtime/keys'
import { usePeople } from '@/data/people/store'
import { useRuntime } from '@/data/runtime'

/** The threads of a note. Live events keep them up to date. */
export function useThreads(noteId: () => string | undefined) {
  const { notes } = useRuntime()
  const people = usePeople()
  return useQuery({
    queryKey: computed(() => keys.threads(noteId() ?? '')),
    queryFn: async ({ signal }) => {
      const threads = await notes.threads(noteId()!, signal)
      for (const { comments } of threads) for (const { author } of comments) people.remember(author.id, author.name)
      return threads
    },
    enabled: computed(() => noteId() !== undefined),
  })
}
