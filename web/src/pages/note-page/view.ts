import { computed, type ShallowRef } from 'vue'
import type { EditSession } from '@/data/saving/session'
import { useEditing } from '@/data/saving/store'

/** The reactive state of an edit session for a page. */
export function useSessionView(session: Readonly<ShallowRef<EditSession | undefined>>) {
  const editing = useEditing()
  return computed(() => {
    void editing.pulse
    const s = session.value
    if (!s) return undefined
    const { key, id, mine, refusal, serverNote, deviceFails, unsent, isLost, version } = s
    return { key, id, mine, state: editing.stateOf(s), refusal, serverNote, deviceFails, unsent, isLost, version }
  })
}
