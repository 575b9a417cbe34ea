import { useQuery } from '@tanstack/vue-query'
import { computed } from 'vue'
import type { Invitation } from '@/api/gen/user'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'

/** No event says that an e-mail has left, so a list is read again while one waits. */
const whileMailWaits = (all: Invitation[] = []) => all.some(({ mail }) => mail === 'waiting') && 3000

/** The open invitations, for those who manage people. */
export function useInvitations() {
  const { people } = useRuntime()
  return useQuery({
    queryKey: keys.invitations,
    queryFn: ({ signal }) => people.invitations(signal),
    staleTime: 0,
    refetchInterval: ({ state }) => whileMailWaits(state.data),
  })
}

/** The invited people who get a note when they join. */
export function usePendingShares(noteId: () => string) {
  const { people } = useRuntime()
  return useQuery({
    queryKey: computed(() => keys.pendingShares(noteId())),
    queryFn: ({ signal }) => people.pendingShares(noteId(), signal),
    staleTime: 0,
    refetchInterval: ({ state }) => whileMailWaits(state.data?.map(({ invitation }) => invitation)),
  })
}
