import { useRouter } from 'vue-router'
import { t } from '@/i18n'
import { useNotices } from '@/ui/notices'
import { useEditing } from '@/data/saving/store'

/** Opens an empty note at once, also offline. */
export function useNewNote() {
  const editing = useEditing()
  const router = useRouter()
  const notices = useNotices()
  return async () => {
    try {
      const { key } = await editing.compose()
      await router.push({ name: 'note', params: { id: key } })
    } catch {
      notices.fail(t('error.unreachable'))
    }
  }
}
