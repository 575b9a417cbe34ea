// @vitest-environment jsdom
import { Transaction } from '@codemirror/state'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { CompletionContext } from '@codemirror/autocomplete'
import { forceParsing } from '@codemirror/language'
import type { EditorView } from '@codemirror/view'
import { expect, it, onTestFinished, vi } from 'vitest'
import { setLanguage } from '@/i18n'
import { addDays, formatDay, today } from '@/lib/markdown/day'
import { furnish } from '@/lib/markdown/furnish'
import { renderMarkdown } from '@/lib/markdown/render'
import { createEditor } from '../editor'
import { dueCompletion, duePicker, pickDue, setDue } from './due'

function editor(text: string, open = vi.fn()): EditorView {
  const unused = { label: '', describedBy: '', placeholder: '', nonce: '', typed: vi.fn(), moved: vi.fn() }
  const view = createEditor(document.body, { ...unused, text, more: [duePicker(open)] })
  forceParsing(view, text.length, 10_000)
  onTestFinished(() => view.destroy())
  return view
}

const chipsIn = (page: ParentNode): HTMLElement[] => [...page.querySelectorAll<HTMLElement>('.due')]
const texts = (chips: HTMLElement[]): string[] => chips.map((chip) => chip.textContent)
const stateOfBox = (box: Element) => ['cancelled', 'done'].find((state) => box.matches(`.box-${state}`)) ?? 'open'
const offered = ({ state }: EditorView) => dueCompletion(new CompletionContext(state, state.doc.length, false))

const file = join(import.meta.dirname, '../../../../../services/api/markdown/testdata/tasks.json')
const cases = JSON.parse(readFileSync(file, 'utf8')) as [string, string[]][]

it.each(cases)('Read and Write show the tasks and dates that the server finds in %j', (text, tasks) => {
  const page = renderMarkdown(text)
  furnish(page, new Set())
  const wanted = tasks.map((task) => task.split(' '))
  for (const shown of [page, editor(text).dom]) {
    expect([...shown.querySelectorAll('.box')].map(stateOfBox)).toEqual(wanted.map(([state]) => state))
    expect(texts(chipsIn(shown))).toEqual(wanted.flatMap(([, day]) => (day ? formatDay(day) : [])))
  }
})

it('Read and Write show the date of an open task as overdue once its day has passed', () => {
  const past = addDays(today(), -1)
  const text = `- [x] a 📅 ${past}\n  - [/] b 📅 ${past}\n- [-] c 📅 ${past}\n- [ ] d 📅 ${today()}`
  const page = renderMarkdown(text)
  furnish(page, new Set())
  for (const shown of [page, editor(text).dom]) {
    expect(chipsIn(shown).map((chip) => chip.matches('.due-overdue'))).toEqual([false, true, false, false])
  }
})

it('puts a new date at the end of its task', () => {
  const view = editor('- [ ] a b\n  - c')
  view.dispatch({ effects: pickDue.of(7) })
  setDue(view, '2031-01-15')
  expect(view.state.doc.toString()).toBe('- [ ] a b 📅 2031-01-15\n  - c')
})

it('writes a date in the language of the page', () => {
  document.documentElement.lang = 'de'
  onTestFinished(() => document.documentElement.removeAttribute('lang'))
  expect(texts(chipsIn(editor('- [ ] a 📅 2027-03-15').dom))).toEqual(['15. März 2027'])
})

it('changes the clicked date and no equal one while others edit', () => {
  const line = '- [ ] a [due:: 2027-01-15]\n'
  const view = editor(line + line)
  chipsIn(view.dom)[0]!.click()
  view.dispatch({ changes: { from: 0, insert: line }, annotations: Transaction.remote.of(true) })
  setDue(view, '2028-02-29')
  expect(view.state.doc.toString()).toBe(`${line}- [ ] a [due:: 2028-02-29]\n${line}`)
  view.dispatch({ changes: { from: line.length, to: 2 * line.length }, annotations: Transaction.remote.of(true) })
  setDue(view, '')
  expect(view.state.doc.toString()).toBe(line + line)
})

const tomorrow = addDays(today(), 1)

it.each([
  ['- [ ] a /due', tomorrow, '- [ ] a ', '- [ ] a 📅 2031-01-15'],
  ['/due', tomorrow, '- [ ] ', '- [ ] 📅 2031-01-15'],
  ['- [ ] a 📅 2020-01-15 /d', '2020-01-15', '- [ ] a 📅 2020-01-15 ', '- [ ] a 📅 2031-01-15 '],
])('opens the picker for %j, and sets one date only when it is chosen', (text, day, waiting, chosen) => {
  const open = vi.fn()
  const view = editor(text, open)
  const { from, options: [option] } = offered(view)!
  if (typeof option?.apply === 'function') option.apply(view, option, from, text.length)
  expect(open).toHaveBeenCalledExactlyOnceWith(day)
  expect(view.state.doc.toString()).toBe(waiting)
  setDue(view, '2031-01-15')
  expect(view.state.doc.toString()).toBe(chosen)
})

it.each(['a /due', '- a /due', '- [ ] a/due', '- [ ] a /dev', '```\n/due'])('offers no date in %j', (text) => {
  expect(offered(editor(text))).toBeNull()
})

it('offers a date by its name in the language of the app, also without accents', async () => {
  await setLanguage('fr')
  onTestFinished(() => setLanguage('en'))
  expect(offered(editor('- [ ] a /echeance'))?.options.map(({ label }) => label)).toEqual(['Échéance'])
})
