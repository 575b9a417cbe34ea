import { computed, type ComputedRef, type Ref, shallowRef, watch } from 'vue'
import { mentionAddress, mentionLink, noteLink } from '@/lib/markdown/links'
import { labelOf } from '@/lib/properties/value'
import { useRuntime } from '@/data/runtime'
import { hasTyped } from '@/ui/fold'

const most = 8
/** Milliseconds after a keystroke before the server is asked. */
const pause = 150

/** Whether the person looks for somebody or for a note. */
export const isSearch = (typed: string): boolean => /^(?:@|\[\[)/.test(typed)

/** The values to pick from: people after an @, notes after two brackets, and else the offered ones. */
export function useChoices(typed: Readonly<Ref<string>>, offered: () => string[]): ComputedRef<string[]> {
  const { notes, people } = useRuntime()
  const found = shallowRef<string[]>([])

  async function find(text: string): Promise<string[]> {
    if (text.startsWith('@')) {
      const all = await people.find(text.slice(1).trim())
      return all.filter(({ active }) => active).map(({ id, name }) => mentionLink(name, mentionAddress({ id })))
    }
    const { items } = await notes.list({ q: text.replace(/^\[\[|\]+$/g, '').trim() || undefined, limit: most })
    return items.filter(({ title }) => title).map(({ id, title }) => noteLink(id, title))
  }

  watch(typed, (text, _, onCleanup) => {
    found.value = []
    if (!isSearch(text)) return
    const timer = setTimeout(async () => {
      const all = await find(text).catch(() => []) // what was typed can still be taken as text
      if (typed.value === text) found.value = all
    }, pause)
    onCleanup(() => clearTimeout(timer))
  })

  return computed(() => {
    if (isSearch(typed.value)) return found.value
    return offered()
      .filter((text) => hasTyped(labelOf(text), typed.value))
      .slice(0, most)
  })
}
