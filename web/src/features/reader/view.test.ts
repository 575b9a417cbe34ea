// @vitest-environment jsdom
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createApp, h, nextTick, ref } from 'vue'
import { i18n } from '@/i18n'
import MarkdownView from './MarkdownView.vue'

function page(text: string) {
  const source = ref(text)
  const host = document.createElement('div')
  createApp(() => h(MarkdownView, { source: source.value, label: '' })).use(i18n).mount(host)
  const becomes = async (next: string) => {
    source.value = next
    await nextTick()
    vi.advanceTimersByTime(250)
  }
  return { host, becomes }
}

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

describe('a page that changes while it is read', () => {
  it('keeps the blocks that are as they were', async () => {
    const { host, becomes } = page('one\n\ntwo\n\nthree')
    const [one, , three] = host.querySelectorAll('p')
    await becomes('zero\n\none\n\n2\n\nthree')
    const now = [...host.querySelectorAll('p')]
    expect(now.map(({ textContent }) => textContent)).toEqual(['zero', 'one', '2', 'three'])
    expect(now[1]).toBe(one)
    expect(now[3]).toBe(three)
    await becomes('three')
    expect([...host.querySelectorAll('p')]).toEqual([three])
  })

  it('shows what is new for a moment', async () => {
    const { host, becomes } = page('one')
    expect(host.querySelector('.flash')).toBeNull()
    await becomes('one\n\ntwo')
    expect(host.querySelector('.flash')?.textContent).toBe('two')
    vi.runAllTimers()
    expect(host.querySelector('.flash')).toBeNull()
  })

  it('keeps the images that the reader asked for', async () => {
    const { host, becomes } = page('a ![cat](https://example.org/cat.png)')
    host.querySelector('button')!.click()
    await becomes('b ![cat](https://example.org/cat.png) ![dog](https://example.org/dog.png)')
    expect([...host.querySelectorAll('img')].map(({ alt }) => alt)).toEqual(['cat'])
    expect(host.querySelectorAll('button')).toHaveLength(1)
  })

  it('shows the text around an image without a usable address', () => {
    expect(page('text ![a](https://) ![b](https://[x)').host.textContent).toContain('text')
  })
})
