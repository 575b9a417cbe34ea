import { useQueryClient } from '@tanstack/vue-query'
import { effectScope, onScopeDispose, watch } from 'vue'
import { loadAhead } from '@/ui/loadAhead'
import { useLive } from '@/data/live/store'

/** Keeps on the device what the person reads, and sends the files that are still there. */
export function useDevice(): void {
  const client = useQueryClient()
  const live = useLive()
  const scope = effectScope()
  loadAhead(async () => {
    askToKeepStorage()
    const [{ keepReading }, { useFiles }] = await Promise.all([import('@/data/offline/kept'), import('@/features/files/store')])
    scope.run(() => {
      onScopeDispose(keepReading(client))
      const files = useFiles()
      watch(() => live.state, (state) => state === 'live' && void files.resume(), { immediate: true })
    })
  })
}

/** Safari otherwise deletes the storage of a site that is not visited, with its unsent text. It may refuse. */
function askToKeepStorage(): void {
  const wouldAskThePerson = navigator.userAgent.includes('Firefox/')
  if (!wouldAskThePerson) navigator.storage?.persist?.().catch(() => {})
}
