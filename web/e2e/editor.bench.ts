// Measures the editor in a long note, as it draws and as plain Markdown, in turns. Run it by
// `make bench-editor`.
import type { EditorView } from '@codemirror/view'
import { it } from 'vitest'
import { summary } from './times'
import { sharedBrowser, type Person } from './world'

const { signedUp } = sharedBrowser()

const table = `| Person | Covers | Until |\n|:--|:--|--:|\n${'| Mia | Billing and *more* | 14:00 |\n'.repeat(6)}`
const tasks = '- [ ] Call **somebody** about it\n- [x] Read [the plan](https://example.org/plan)\n'.repeat(2)
const words = 'Some words with a **bold** one, `code` and a [link](https://example.org), then more of them to fill the line. '.repeat(6)
const part = (index: number) => `## Part ${index}\n\n${`${words}\n\n`.repeat(8)}${tasks}\n${table}\n`
/** About 300 kB with 50 tables and 200 tasks. */
const text = Array.from({ length: 50 }, (_, index) => part(index)).join('')

const rounds = 6
const keys = 40

async function showMarkdown({ page }: Person, on: boolean): Promise<void> {
  await page.getByRole('button', { name: 'More about this note' }).click()
  const item = page.getByRole('menuitemcheckbox', { name: 'Show Markdown' })
  if ((await item.getAttribute('aria-checked')) !== String(on)) await item.click()
  else await page.keyboard.press('Escape')
}

/** Milliseconds from each key press to the end of the frame that shows it. */
async function type(person: Person): Promise<number[]> {
  await person.body.evaluate((content) => {
    const { view } = (content as unknown as { cmTile: { view: EditorView } }).cmTile
    const at = view.state.doc.lineAt(view.state.doc.length / 2).to
    view.focus()
    view.dispatch({ selection: { anchor: at }, scrollIntoView: true })
    const times: number[] = ((window as unknown as { times: number[] }).times = [])
    content.addEventListener('keydown', ({ timeStamp }) => {
      const channel = new MessageChannel()
      channel.port1.onmessage = () => times.push(performance.now() - timeStamp)
      requestAnimationFrame(() => channel.port2.postMessage(0))
    })
  })
  for (let key = 0; key < keys; key++) await person.page.keyboard.press('x', { delay: 30 })
  return person.page.evaluate(() => (window as unknown as { times: number[] }).times)
}

/** Milliseconds from a click on the note in the list to its first frame. */
async function open(person: Person): Promise<number> {
  await person.opens('Short')
  return person.row('Long').evaluate(async (row) => {
    const start = performance.now()
    ;(row as HTMLElement).click()
    const shown = () => document.querySelector('.cm-content')?.textContent ?? ''
    while (!/Some words/.test(shown())) await new Promise(requestAnimationFrame)
    await new Promise(requestAnimationFrame)
    return performance.now() - start
  })
}

it('measures typing and opening', { timeout: 600_000 }, async () => {
  const ann = await signedUp('Ann')
  await ann.writes('Short', 'x')
  await ann.writes('Long', text)
  const typed = { drawn: [] as number[], plain: [] as number[] }
  const opened = { drawn: [] as number[], plain: [] as number[] }
  for (let round = 0; round < rounds; round++) {
    for (const mode of ['plain', 'drawn'] as const) {
      await showMarkdown(ann, mode === 'plain')
      opened[mode].push(await open(ann), await open(ann))
      typed[mode].push(...(await type(ann)))
    }
  }
  console.log(`a note of ${Math.round(text.length / 1000)} kB`)
  for (const mode of ['plain', 'drawn'] as const) console.log(`${mode}: key to paint ${summary(typed[mode])}; opening ${summary(opened[mode])}`)
})
