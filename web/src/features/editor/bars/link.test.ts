// @vitest-environment jsdom
import { expect, it, onTestFinished, vi } from 'vitest'
import { createApp } from 'vue'
import { TestEditor } from '../testing'
import LinkCard from './LinkCard.vue'

vi.mock('../../files/store', () => ({ useFiles() {} }))
vi.mock('@/ui/IconButton.vue', () => ({ default: () => null }))
vi.mock('@/ui/attempt', () => ({ useAttempt() {} }))

it.each([
  ['example.org/a@b', '[menu](https://example.org/a@b)‸ now'],
  ['help@example.org', '[menu](mailto:help@example.org)‸ now'],
  ['intranet:8080/menu', '[menu](http://intranet:8080/menu)‸ now'],
  ['tel:110', '[menu](tel:110)‸ now'],
  ['+49 30 123', 'menu (+49 30 123)‸ now'],
  ['ftp://example.org/a', 'menu (ftp://example.org/a)‸ now'],
  ['slack://open?team=*a*', 'menu (slack://open?team=\\*a\\*)‸ now'],
])('the address %s gives %j', (address, after) => {
  const editor = new TestEditor('«menu» now').type('Ⓚ')
  const { view } = editor
  onTestFinished(() => view.destroy())
  const card = createApp(LinkCard, { editor: view, state: view.state })
  card.config.globalProperties.$t = String
  const field = (card.mount(document.createElement('div')).$el as Element).querySelector('input')!
  field.value = address
  field.dispatchEvent(new Event('input'))
  field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }))
  expect(editor.marked).toBe(after)
})
