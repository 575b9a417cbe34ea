// The main job in the other engines, with a colleague in Chromium.
import { expect, it, onTestFinished } from 'vitest'
import { spendsADay } from './day'
import { drive, type Engine, keys } from './webDriver'
import { eventually, newAccount, stack, sharedBrowser } from './world'

const { signedUp } = sharedBrowser({ worker: false })

const field = (label: string) => `//input[@id=//label[normalize-space()="${label}"]/@for] | //label[normalize-space()="${label}"]//input`
const text = '//*[@aria-label="Text of the note"]'

async function start(engine: Engine) {
  const browser = await drive(engine)
  onTestFinished(() => browser.screenshot('end').finally(browser.close).then(() => {}))
  return browser
}

it.each<Engine>(['Firefox', 'WebKit'])('a day of work in %s loses no key and no click', async (engine) => {
  await spendsADay(await start(engine), await signedUp('Ben'), `Budget${engine}`)
})

it.each<Engine>(['Firefox', 'WebKit'])('somebody in %s signs up, and writes with a colleague', async (engine) => {
  const ann = await signedUp('Ann')
  const account = newAccount('ben')
  const ben = await start(engine)
  await ben.open(`${stack().url}/sign-up`)
  for (const [label, value] of [['E-mail', account.email], ['Your name', account.name], ['Password', account.password]] as const) {
    await ben.click(field(label))
    await ben.type(value)
  }
  await ben.type(keys.enter)
  await ben.click('//a[normalize-space()="All notes"]')
  await ben.find('//section[@aria-label="List of notes"]')

  await ann.writes('Lunch', '> [!tip] Run `make`\n\n| a | b |\n| - | - |\n| c | d |\n\nWe have')
  await ann.shares(account, 'can edit')
  await ann.closesDialog()
  await ben.click('//*[@data-list-item][contains(., "Lunch")]')
  await ben.click(`${text}//*[contains(@class, "cm-line")][contains(., "We have")]`)
  const bold = `${keys.control}b${keys.release}`
  await ben.type(`${keys.end} ${bold}warm ${bold}soup`)
  await eventually(async () => expect(await ann.text()).toMatch(/We have \*\*warm\*\* soup$/))
  await ann.cursorAfter('soup')
  await ann.types(' and tea')
  await ben.find(`${text}[contains(., "and tea")]`)
  await ben.find('//*[@data-test="save-state"][contains(., "Saved")]')

  // The main gestures act on what is visible.
  const { control, shift, release, backspace, enter, end, home, left, right, down } = keys
  const gestures: [note: string, keys: string, result: string][] = [
    ['one **bold**', `${end}${backspace}d${right}!`, 'one **bold**!'],
    ['one [guide](/u)', `${end}${backspace}${left}${left}${enter}`, 'one [gu](/u)\n\n[id](/u)'],
    ['## one', `${home}${enter}A `, '\n## A one'],
    ['- [ ] one\n- [ ] two', `${end}${keys.delete}${enter}${enter}x`, '- [ ] one\n- [ ] \n- [ ] xtwo'],
    ['one\n```\ncode\n```\ntext', `${end}${down}${end}${keys.delete}!${down}${home}A`, 'one\n```\ncode!\n```\nAtext'],
    ['one', `${end}${enter}[] **a** b${enter}${enter}---c`, 'one\n\n- [ ] **a** b\n\n---\nc'],
    [
      '## two\nb\n\n## one\na',
      `${home}${control}${shift}${end}${release}${control}x${home}v${release}`,
      '## one\na\n\n## two\nb\n\n',
    ],
  ]
  for (const [index, [note, gesture, result]] of gestures.entries()) {
    await ann.body.press('ControlOrMeta+a')
    await ann.insertsMarkdown(note.replace('one', `one${index}`))
    await ben.click(`${text}//*[contains(@class, "cm-line")][contains(., "one${index}")]`)
    await ben.type(gesture)
    await eventually(async () => expect(await ann.text()).toBe(result.replace('one', `one${index}`)))
  }
})
