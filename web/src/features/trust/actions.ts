import { useQueryClient } from '@tanstack/vue-query'
import type { NewVerification, Note } from '@/api/gen/note'
import { t } from '@/i18n'
import { useAttempt } from '@/ui/attempt'
import { useNotices } from '@/ui/notices'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { useEditing } from '@/data/saving/store'

/** `verify`, `unverify` and `retire` are for forms, and throw. The others say why they have failed. */
export function useTrustActions() {
  const { notes } = useRuntime()
  const client = useQueryClient()
  const editing = useEditing()
  const notices = useNotices()
  const attempt = useAttempt()

  /** The event may come late, or not at all through some proxies. */
  async function andShow(id: string, request: Promise<void>): Promise<void> {
    await request
    await editing.catchUp(id)
    for (const queryKey of [keys.tasks, keys.home, keys.tree]) void client.invalidateQueries({ queryKey })
  }

  /** It verifies the version that is on the screen, with the person's own edits. */
  async function verify(id: string, terms: NewVerification): Promise<void> {
    const session = editing.find(id)
    await session?.flush()
    await andShow(id, notes.addVerification(id, { ...terms, version: session?.version }))
  }

  async function renew({ id, verification }: Note): Promise<void> {
    const terms = { months: verification?.months, reviewerId: verification?.reviewer.id }
    if (await attempt(() => verify(id, terms))) notices.show(t('trust.renewed'))
  }

  return {
    verify,
    renew,
    unverify: (id: string) => andShow(id, notes.removeVerification(id)),
    retire: (id: string, replacement?: string) => andShow(id, notes.retire(id, replacement)),
    reinstate: (id: string) => attempt(() => andShow(id, notes.reinstate(id))),
    lock: (id: string, on: boolean) => attempt(() => andShow(id, notes.lock(id, on))),
  }
}
