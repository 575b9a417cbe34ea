import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { effectScope, nextTick, ref } from 'vue'
import { useComparing } from './comparing'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function note(conflicting = false) {
  const conflict = ref(conflicting)
  const { comparing, compare, typed } = effectScope().run(() => useComparing(() => conflict.value))!
  return { conflict, comparing, compare, typed }
}

describe('the comparison of two versions', () => {
  it('opens at once where nobody types', async () => {
    expect(note(true).comparing.value).toBe(true)
    const { conflict, comparing } = note()
    conflict.value = true
    await nextTick()
    expect(comparing.value).toBe(true)
  })

  it('leaves the editor to whoever is typing, until they pause', async () => {
    const { conflict, comparing, typed } = note()
    typed()
    conflict.value = true
    await nextTick()
    for (let key = 0; key < 5; key++) {
      vi.advanceTimersByTime(1_000)
      expect(comparing.value).toBe(false)
      typed()
    }
    vi.advanceTimersByTime(1_500)
    expect(comparing.value).toBe(true)
  })

  it('does not come back by itself once it was put aside', async () => {
    const { comparing, compare, typed } = note(true)
    compare(false)
    typed()
    vi.advanceTimersByTime(10_000)
    expect(comparing.value).toBe(false)
  })
})
