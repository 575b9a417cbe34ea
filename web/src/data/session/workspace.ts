import { useQuery } from '@tanstack/vue-query'
import { ApiError } from '@/api/problem'
import { readWorkspace } from '@/api/people'
import { keys } from '../runtime/keys'
import { useRuntime } from '../runtime'

/** The workspace of this host name. */
export function useWorkspace() {
  const { anonymous, suspension } = useRuntime()
  return useQuery({
    queryKey: keys.workspace,
    queryFn: async () => {
      const workspace = await readWorkspace(anonymous)
      if (workspace.suspended && !workspace.moving) suspension.begin()
      return workspace
    },
    retry: (count, err) => err instanceof ApiError && err.temporary && count < 3,
  })
}

export const isMissing = (err: unknown) => err instanceof ApiError && err.status === 404
