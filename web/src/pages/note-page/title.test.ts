// @vitest-environment jsdom
import { expect, it } from 'vitest'
import { createApp, h, nextTick, ref } from 'vue'
import { i18n } from '@/i18n'
import TitleField from './TitleField.vue'

it.each([
  ['a plan|', 'the new plan', 'the new plan|'],
  ['pl|an', 'our plan', 'our pl|an'],
  ['plan|', 'plan of ours', 'plan| of ours'],
  ['my pl|an', 'my planets', 'my pl|anets'],
  ['my pla|n', 'my x', 'my x|'],
])('the cursor in %j stays where it was when others make it %j', async (before, after, want) => {
  const title = ref(before.replace('|', ''))
  const app = createApp(() => h(TitleField, { title: title.value, readonly: false })).use(i18n)
  app.mount(document.body)
  const area = document.querySelector('textarea')!
  area.focus()
  area.setSelectionRange(before.indexOf('|'), before.indexOf('|'))
  title.value = after
  await nextTick()
  await nextTick()
  expect(`${area.value.slice(0, area.selectionStart)}|${area.value.slice(area.selectionEnd)}`).toBe(want)
  app.unmount()
})

it('gives the keyboard back by Esc', () => {
  const app = createApp(TitleField, { title: '', readonly: false }).use(i18n)
  app.mount(document.body)
  const area = document.querySelector('textarea')!
  area.focus()
  area.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape' }))
  expect(document.activeElement).toBe(document.body)
  app.unmount()
})
