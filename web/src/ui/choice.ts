import { ref, shallowRef, watch, type Ref } from 'vue'
import { isForInputMethod } from './inputMethod'

/** The active entry of a list below a text field: arrow keys move, Enter or a click chooses. */
export function useChoice<T>(
  items: Readonly<Ref<readonly T[]>>,
  choose: (item: T) => unknown,
  idOf?: (item: T) => string,
) {
  const active = ref(0)
  /** What the person has moved to. With `idOf`, it stays active when the items change. */
  const held = shallowRef<{ item: T; index: number }>()
  const heldIndex = () => items.value.findIndex((item) => idOf && held.value && idOf(item) === idOf(held.value.item))
  watch(items, () => (active.value = Math.max(0, heldIndex())))

  function moveTo(index: number): void {
    active.value = index
    if (index !== held.value?.index) held.value = index > 0 ? { item: items.value[index]!, index } : undefined
  }

  function onKey(event: KeyboardEvent): void {
    const count = items.value.length
    if (!count || isForInputMethod(event)) return
    if (event.key === 'ArrowDown') moveTo((active.value + 1) % count)
    else if (event.key === 'ArrowUp') moveTo((active.value - 1 + count) % count)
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

  return { active, held, moveTo, onKey, option }
}
