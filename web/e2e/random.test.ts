// Random keys, clicks, undo and another person's edits, compared with plain text. What is typed must
// be in the text where the cursor was, and looking at a note must never change it.
import type { EditorView } from '@codemirror/view'
import { expect, it } from 'vitest'
import { eventually, sharedBrowser, type Person } from './world'

const { signedUp } = sharedBrowser({ worker: false })

const odd = `B

Title
=====

Some **bold** *and ~~struck~~* \`code\`, [a link](https://x.example "t") and \\*stars\\*.
##no heading
## Heading ##

- [ ] task
  - [x] done
     continued
* other
10. ten
12) twelve

> quote
lazy
> > nested

a | b
--|:-:
c | d | e
f

|x|
|-|

| one<br>two | \\| |  |
|---|---|---|
|  | 한국어 | שלום |

\`\`\`js
let a = "|"
\`\`\`
![](https://x.example/a.png) <https://y.example> &amp; <b>no tag</b>  
👩‍👩‍👧 é

A note[^n] and $$
x^2
$$ here

[^n]: below

\`\`\`mermaid
flowchart LR
  a --> b
\`\`\`

    code
~~~
never closed`

/** Numbers from 0 to below 1, the same for each seed. */
function randomOf(seed: number): () => number {
  let state = seed
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return state / 2 ** 32
  }
}

interface Snapshot {
  text: string
  from: number
  to: number
}

const snapshot = ({ body }: Person): Promise<Snapshot> =>
  body.evaluate((content) => {
    const { state } = (content as unknown as { cmTile: { view: EditorView } }).cmTile.view
    return { text: state.doc.toString(), from: state.selection.main.from, to: state.selection.main.to }
  })

/** The letters of a text. Around them, the editor adds and removes marks, backslashes and empty lines. */
const lettersOf = (text: string) => text.replace(/\P{L}/gu, '')

/** Whether a character is where the cursor was. Beside the marks of a table it goes into the cell. */
function isTyped({ text, from }: Snapshot, letter: string, now: string): boolean {
  const withLetter = (at: number) => text.slice(0, at) + letter + text.slice(at)
  const start = text.lastIndexOf('\n', from - 1) + 1
  const end = `${text}\n`.indexOf('\n', from)
  const isRow = text.slice(start, end).includes('|')
  const places = isRow ? Array.from({ length: end - start + 1 }, (_, index) => start + index) : [from]
  return (now !== text || letter === ' ') && places.some((at) => lettersOf(now) === lettersOf(withLetter(at)))
}

const letters = ['a', 'é', ' ', '*', '#', '-', '1', '`', '_', '字']
const moves = ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown', 'Home', 'End', 'Shift+ArrowRight', 'Shift+ArrowDown', 'PageDown', 'ControlOrMeta+Home']
const edits = ['Enter', 'Backspace', 'Delete', 'Tab', 'Shift+Tab', 'ControlOrMeta+b', 'ControlOrMeta+Backspace']

it.each([1, 2, 3])('keeps the text: random work, seed %i', async (seed) => {
  const random = randomOf(seed)
  const pick = <T>(from: readonly T[]): T => from[Math.floor(random() * from.length)]!
  const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
  const { page } = ann
  ann.mayComplain(/x\.example\/a\.png/) // a click may load that picture
  const title = `Odd ${seed} ${Date.now()}`
  await ann.writes(title, odd)
  await ann.shares(ben.account, 'can edit')
  await ann.closesDialog()
  await page.reload() // an undo of the first edit would empty the note
  await ann.body.click()
  await ben.opens(title)
  await ben.page.keyboard.press('Escape')
  expect((await snapshot(ann)).text).toBe(odd)

  let original = odd
  for (let step = 0; step < 120; step++) {
    let before = await snapshot(ann)
    // The first line is Ben's. Undo would stop at words that both have changed.
    while (before.from <= before.text.indexOf('\n') + 1) {
      await ann.body.press('ArrowDown')
      before = await snapshot(ann)
    }
    const kind = random()
    if (kind < 0.3) {
      const move = pick(moves)
      await page.keyboard.press(move)
      expect((await snapshot(ann)).text, `${step}: ${move}`).toBe(before.text)
    } else if (kind < 0.45) {
      const lines = page.locator('.cm-line')
      const box = await lines.nth(Math.floor(random() * (await lines.count()))).boundingBox()
      if (!box || box.y < 120 || box.y + box.height > 880) continue
      const [x, y] = [box.x + random() * Math.min(300, box.width), box.y + random() * box.height]
      const isText = await page.evaluate(([x, y]) => !!document.elementFromPoint(x!, y!)?.closest('.cm-content'), [x, y])
      if (!isText) continue // a button above a table changes it
      await page.mouse.click(x, y)
      const after = await snapshot(ann)
      // A click may have hit the box of a task.
      expect(after.text.replace(/\[[ x]\]/g, '[]'), `${step}: click`).toBe(before.text.replace(/\[[ x]\]/g, '[]'))
    } else if (kind < 0.8) {
      const letter = pick(letters)
      await page.keyboard.insertText(letter)
      if (before.from < before.to) continue // a table keeps its marks
      const { text } = await snapshot(ann)
      const around = (at: number) => JSON.stringify(before.text.slice(at - 20, at + 20))
      expect(isTyped(before, letter, text), `${step}: ${letter} at ${before.from} in ${around(before.from)}, now ${JSON.stringify(text.slice(before.from - 20, before.from + 20))}`).toBe(true)
    } else if (kind < 0.95) await page.keyboard.press(pick(edits))
    else {
      await ben.page.locator('.cm-line').first().click()
      await ben.page.keyboard.press('Home')
      await ben.page.keyboard.insertText('B')
      original = `B${original}`
      await eventually(async () => expect((await snapshot(ann)).text).toBe(await ben.text()))
    }
  }

  // Ann takes back all that she did; what Ben wrote stays.
  await ann.body.focus()
  let last = ''
  for (let now = (await snapshot(ann)).text; now !== last; now = (await snapshot(ann)).text) {
    last = now
    for (let i = 0; i < 10; i++) await page.keyboard.press('ControlOrMeta+z')
  }
  expect(last.replace(/^B*/, '')).toBe(original.replace(/^B*/, ''))
  await ann.sees('Saved')
  await eventually(async () => expect(await ben.text()).toBe(last))
})
