import { onScopeDispose } from 'vue'
import { hasCommand } from '@/ui/platform'
import { isForInputMethod } from '@/ui/inputMethod'

export interface Shortcuts {
  search(): unknown
  rail(): unknown
  write(): unknown
  edit(): unknown
  help(): unknown
}

/** The shortcut for a key press, if any. Single keys do not count while somebody may be typing. */
export function shortcutOf(
  event: Pick<KeyboardEvent, 'key' | 'altKey' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'isComposing' | 'keyCode'>,
  command: boolean,
  typing: boolean,
  singleKeys: boolean,
): keyof Shortcuts | undefined {
  if (isForInputMethod(event) || event.altKey) return undefined
  if (command) return event.shiftKey ? undefined : ({ k: 'search', '.': 'rail' } as const)[event.key.toLowerCase()]
  if (typing || !singleKeys || event.ctrlKey || event.metaKey) return undefined
  return ({ n: 'write', e: 'edit', '?': 'help' } as const)[event.key]
}

function isTyping(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && target.closest('input, textarea, select, [contenteditable="true"], [role="menu"]') !== null
}

/** Whether a form, a dialog or a panel that covers the note is open. Keys that miss its field then do nothing. */
const isBusy = () => document.querySelector('form, [role="dialog"], [data-covers="true"]') !== null

/**
 * Milliseconds after a keystroke during which the person is still typing, even if the field has
 * disappeared.
 */
const typingPause = 1_000

export function useShortcuts(singleKeys: () => boolean, actions: Shortcuts): void {
  let typedAt = -Infinity

  function press(event: KeyboardEvent): void {
    const typing = isTyping(event.target) || event.timeStamp - typedAt < typingPause
    // Esc leaves a field deliberately.
    typedAt = typing && event.key !== 'Escape' ? event.timeStamp : -Infinity
    if (event.defaultPrevented) return
    const name = shortcutOf(event, hasCommand(event), typing || isBusy(), singleKeys())
    if (!name) return
    event.preventDefault()
    actions[name]()
  }
  addEventListener('keydown', press)
  onScopeDispose(() => removeEventListener('keydown', press))
}
