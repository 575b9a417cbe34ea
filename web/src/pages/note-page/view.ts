import { computed, type Ref, type ShallowRef } from 'vue'
import type { EditSession } from '@/data/saving/session'
import { useEditing } from '@/data/saving/store'

/** This device's session for a note. Sessions are not reactive; the store's pulse tells of their changes. */
export function useKnownSession(id: Ref<string>) {
  const editing = useEditing()
  return computed(() => {
    void editing.pulse
    return editing.find(id.value)
  })
}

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
