import { ref, watch, type Ref } from 'vue'
import { isForInputMethod } from './inputMethod'

/** The active entry of a list below a text field: arrow keys move, Enter or a click chooses. */
export function useChoice<T>(items: Readonly<Ref<readonly T[]>>, choose: (item: T) => unknown) {
  const active = ref(0)
  watch(items, () => (active.value = 0))

  function onKey(event: KeyboardEvent): void {
    const count = items.value.length
    if (!count || isForInputMethod(event)) return
    if (event.key === 'ArrowDown') active.value = (active.value + 1) % count
    else if (event.key === 'ArrowUp') active.value = (active.value - 1 + count) % count
    else if (event.key === 'Enter') choose(items.value[active.value]!)
    else return
    event.preventDefault()
  }

  /**
   * The attributes of an entry. The field keeps the focus. Only the click chooses: if the list closed before it,
   * the click would hit what lies below.
   */
  const option = (index: number) => ({
    role: 'option',
    'aria-selected': index === active.value,
    onMousedown: (event: MouseEvent) => event.preventDefault(),
    onClick: () => choose(items.value[index]!),
  })

  return { active, onKey, option }
}
