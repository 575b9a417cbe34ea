import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useNotices } from '@/ui/notices'
import { useEditing } from '@/data/saving/store'

/** Opens an empty note at once, also offline. */
export function useNewNote() {
  const editing = useEditing()
  const router = useRouter()
  const notices = useNotices()
  const { t } = useI18n({ useScope: 'global' })
  return async () => {
    try {
      const { key } = await editing.compose()
      await router.push({ name: 'note', params: { id: key } })
    } catch {
      notices.fail(t('error.unreachable'))
    }
  }
}
