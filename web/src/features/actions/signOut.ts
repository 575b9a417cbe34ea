import { t } from '@/i18n'
import { useNotices } from '@/ui/notices'
import { useEditing } from '@/data/saving/store'
import { useSession } from '@/data/session/store'
import { useShell } from '../layout/panels'

/** Sends unsent changes and signs out. If some remain unsent, asks first. */
export function useSignOut() {
  const session = useSession()
  const editing = useEditing()
  const notices = useNotices()
  const shell = useShell()
  return async () => {
    await editing.flushAll()
    if (editing.unsent.length) {
      shell.signingOut = true
      return
    }
    try {
      await session.signOut()
    } catch {
      notices.fail(t('signOut.failed'))
    }
  }
}
