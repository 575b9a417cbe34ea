// Measures the time from a key press to the frame that shows its letter on the other person's screen,
// while both type. Run it by `make bench BENCH=typing`.
import { expect, it } from 'vitest'
import { summary } from './times'
import { eventually, sharedBrowser, type Person } from './world'

const { signedUp } = sharedBrowser()

const keys = 150

/** Records by the machine's clock when keys are pressed, and when each of the other's letters is painted. */
const watch = ({ body }: Person, others: string) =>
  body.evaluateHandle((content, letter) => {
    const times = { pressed: [] as number[], painted: [] as number[] }
    content.addEventListener('keydown', ({ timeStamp }) => times.pressed.push(Date.now() - (performance.now() - timeStamp)))
    new MutationObserver(() => {
      const count = content.textContent.split(letter).length - 1
      const channel = new MessageChannel()
      channel.port1.onmessage = () => {
        while (times.painted.length < count) times.painted.push(Date.now())
      }
      requestAnimationFrame(() => channel.port2.postMessage(0))
    }).observe(content, { subtree: true, childList: true, characterData: true })
    return times
  }, others)

it('measures a key press to the other screen', async () => {
  const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
  await ann.writes('Together', 'one\n\ntwo')
  await ann.shares(ben.account, 'can edit')
  await ann.closesDialog()
  await ben.opens('Together')
  await Promise.all([ann, ben].map(({ page }) => page.getByRole('img', { name: /^Here now/ }).waitFor()))
  await ann.cursorAfter('one')
  await ben.cursorAfter('two')
  const watched = await Promise.all([watch(ann, 'Y'), watch(ben, 'X')])
  await Promise.all([ann.page.keyboard.type('X'.repeat(keys), { delay: 190 }), ben.page.keyboard.type('Y'.repeat(keys), { delay: 200 })])
  for (const times of watched) await eventually(async () => expect((await times.jsonValue()).painted).toHaveLength(keys))
  expect(await ann.text()).toBe(await ben.text())
  const both = await Promise.all(watched.map((times) => times.jsonValue()))
  const took = both.flatMap(({ pressed }, who) => pressed.map((at, key) => both[1 - who]!.painted[key]! - at))
  console.log(`key press to the other person's screen, in real browsers: ${summary(took)}`)
})
