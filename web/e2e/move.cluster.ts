// A person types while the workspace moves. test/e2e runs this on a cluster: it moves the workspace once the note is
// there, and then creates a note with the title "Moved".
import { expect, it } from 'vitest'
import { eventually, stack, sharedBrowser } from './world'

const { at } = sharedBrowser({ worker: false })

it('keeps every keystroke once, says why it waits, and nobody signs in again', { timeout: 900_000 }, async () => {
  const ann = await at({ name: 'Ann', ...stack().owner })
  ann.mayComplain(/status of (401|503)|handshake: Unexpected response code: 503/)
  ann.mayComplain(/ERR_NETWORK_CHANGED/) // each pod of the move adds a network interface to this machine
  await ann.signsIn()
  let text = 'Begin'
  await ann.writes(process.env.NOTE_TITLE!, text)
  await ann.cursorAfter(text)

  const banner = ann.page.locator('[data-test=network-banner]').filter({ hasText: 'This workspace is moving' })
  const moved = ann.page.getByRole('link', { name: `Moved ${process.env.NOTE_TITLE}` })
  let told = false
  for (let word = 0; !(await moved.first().isVisible()); word++) {
    text += ` w${word}`
    await ann.page.keyboard.type(` w${word}`, { delay: 200 })
    if (!told && (told = await banner.isVisible())) await ann.screenshot('moving')
  }

  expect(told).toBe(true)
  await eventually(() => ann.sees('Saved'), 60_000)
  expect(await banner.isVisible()).toBe(false)
  await ann.page.reload()
  await eventually(async () => expect(await ann.text()).toBe(text))
})
