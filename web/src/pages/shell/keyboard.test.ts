// @vitest-environment jsdom
import { describe, expect, it, vi } from 'vitest'
import { effectScope } from 'vue'
import { shortcutOf, useShortcuts } from './keyboard'

const key = (key: string, more: KeyboardEventInit = {}) => new KeyboardEvent('keydown', { key, ...more })

describe('shortcuts', () => {
  it('with the command key work everywhere', () => {
    expect(shortcutOf(key('k', { ctrlKey: true }), true, true, false)).toBe('search')
    expect(shortcutOf(key('.', { ctrlKey: true }), true, true, false)).toBe('rail')
    expect(shortcutOf(key('k', { ctrlKey: true, shiftKey: true }), true, true, true)).toBeUndefined()
  })

  it('of one key are off while typing, and can be switched off', () => {
    expect(shortcutOf(key('n'), false, false, true)).toBe('write')
    expect(shortcutOf(key('?', { shiftKey: true }), false, false, true)).toBe('help')
    expect(shortcutOf(key('n'), false, true, true)).toBeUndefined()
    expect(shortcutOf(key('n'), false, false, false)).toBeUndefined()
  })

  it('leave the browser its own keys', () => {
    expect(shortcutOf(key('n', { ctrlKey: true }), true, false, true)).toBeUndefined()
    expect(shortcutOf(key('e', { altKey: true }), false, false, true)).toBeUndefined()
    expect(shortcutOf(key('n', { isComposing: true }), false, false, true)).toBeUndefined()
  })

  it.each(['<form></form>', '<div role="dialog"></div>', '<aside data-covers="true"></aside>'])(
    'of one key do nothing while %s is open',
    (html) => {
      const [edit, scope] = [vi.fn(), effectScope()]
      const others = { write: vi.fn(), search: vi.fn(), rail: vi.fn(), help: vi.fn() }
      scope.run(() => useShortcuts(() => true, { edit, ...others }))
      document.body.innerHTML = html
      dispatchEvent(key('e'))
      expect(edit).not.toHaveBeenCalled()
      document.body.innerHTML = ''
      dispatchEvent(key('Escape'))
      dispatchEvent(key('e'))
      expect(edit).toHaveBeenCalledOnce()
      scope.stop()
    },
  )

  it('of one key wait until whoever lost the field they typed in has noticed', () => {
    const write = vi.fn()
    const scope = effectScope()
    scope.run(() => useShortcuts(() => true, { write, search: vi.fn(), rail: vi.fn(), edit: vi.fn(), help: vi.fn() }))
    const field = document.body.appendChild(document.createElement('textarea'))
    const press = (target: Element, key: string, timeStamp: number) =>
      target.dispatchEvent(Object.defineProperty(new KeyboardEvent('keydown', { key, bubbles: true }), 'timeStamp', { value: timeStamp }))

    press(field, 'a', 1_000)
    press(document.body, 'n', 1_200)
    press(document.body, 'n', 2_100)
    expect(write).not.toHaveBeenCalled()
    press(document.body, 'n', 3_200)
    expect(write).toHaveBeenCalledTimes(1)
    press(field, 'Escape', 4_000)
    press(document.body, 'n', 4_100)
    expect(write).toHaveBeenCalledTimes(2)
    scope.stop()
    field.remove()
  })
})
