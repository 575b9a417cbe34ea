import { type Query, useQueryClient } from '@tanstack/vue-query'
import { effectScope, getCurrentInstance, onScopeDispose, watch } from 'vue'
import { loadAhead } from '@/ui/loadAhead'
import { useLive } from '@/data/live/store'

/** Keeps on the device what the person reads or has pinned, and sends the files that are still there. */
export function useDevice(): void {
  const client = useQueryClient()
  const live = useLive()
  const scope = effectScope()
  const { app } = getCurrentInstance()!.appContext
  const loadFallback = () => import('@/features/device/fallback')
  onScopeDispose(
    client.getQueryCache().subscribe((event) => {
      if (event.type !== 'updated' || !['failed', 'error'].includes(event.action.type)) return
      loadFallback()
        .then(({ answerFromDevice }) => answerFromDevice(client, event.query as Query))
        .catch(() => undefined) // the query shows its failure
    }),
  )
  loadAhead(async () => {
    askToKeepStorage()
    const [{ keepReading }, { useDeviceCopy }, { useFiles }] = await Promise.all([
      import('@/data/offline/kept'),
      import('@/features/device/copy'),
      import('@/features/files/store'),
      loadFallback(),
    ])
    scope.run(() => {
      onScopeDispose(keepReading(client))
      app.runWithContext(useDeviceCopy)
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
