import { useQuery } from '@tanstack/vue-query'
import type { BackupStatus } from '@/api/gen/user'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { t } from '@/i18n'

const hour = 60 * 60 * 1000

/** When the workspace was last backed up. Only for those who manage it. */
export function useBackupStatus() {
  const { send } = useRuntime()
  return useQuery({
    queryKey: keys.backup,
    queryFn: ({ signal }) => send<BackupStatus>('/api/v1/backup', { signal }),
    staleTime: 0,
    refetchInterval: hour,
  })
}

/** The sentence that says what is wrong with the backups, if anything is. */
export function problemOf(status: BackupStatus | undefined): string | undefined {
  if (status?.failure) return t(status.failure === 'no-room' ? 'backup.noRoom' : 'backup.failed')
  return status?.overdue ? t('backup.overdue') : undefined
}
