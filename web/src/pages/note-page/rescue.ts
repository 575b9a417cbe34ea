import { useRouter } from 'vue-router'
import { t } from '@/i18n'
import { copyText } from '@/ui/clipboard'
import { useNotices } from '@/ui/notices'
import type { EditSession } from '@/data/saving/session'
import { useEditing } from '@/data/saving/store'

/** What a person can do with text that cannot be saved in its note. */
export function useRescue(sessionOf: () => EditSession) {
  const router = useRouter()
  const editing = useEditing()
  const notices = useNotices()

  async function copy() {
    const { title, body } = sessionOf().mine
    if (await copyText(`# ${title}\n\n${body}`)) notices.show(t('common.copied'))
  }

  async function saveAsNew(content: EditSession['mine']) {
    const title = t('save.copyOf', { title: content.title || t('common.untitled') }).slice(0, 300)
    const { key } = await editing.compose({ ...content, title })
    notices.show(t('save.keptAsNew'))
    return key
  }

  const show = (id: string) => router.push({ name: 'note', params: { id } })

  async function keep() {
    const session = sessionOf()
    const key = await saveAsNew(session.mine)
    await session.discard()
    await show(key)
  }

  /** Continues with the server's text. A message offers the person's text once more. */
  async function discard() {
    const session = sessionOf()
    const { mine } = session
    notices.show(t('recovered.discarded'), { label: t('save.asNewNote'), run: () => saveAsNew(mine).then(show) })
    await session.discard()
  }

  return { copy, keep, discard }
}
