// A team's day, with the same steps in each engine and at each width. The person only taps and presses keys: no
// step focuses a field.
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { picture } from './picture'
import { keys } from './webDriver'
import { eventually, newAccount, type Person, stack } from './world'

/** What a person can do with a browser. Elements are named by XPath, and are waited for. */
export interface Hands {
  open(url: string): Promise<unknown>
  reload(): Promise<unknown>
  find(path: string): Promise<unknown>
  /** By a finger or the mouse. */
  click(path: string): Promise<unknown>
  /** Types where the focus is; see `keys`. */
  type(text: string): Promise<unknown>
  /** Taps a button that asks for a file. */
  choosesFile(button: string, file: string): Promise<unknown>
  /** Returns the value of an expression, which must change nothing. */
  reads<T>(expression: string): Promise<T>
  screenshot(name: string): Promise<unknown>
}

const named = (name: string) => `[@aria-label="${name}" or normalize-space()="${name}"]`
const button = (name: string, within = '') => `${within}//button${named(name)}`
const field = (label: string) => `//input[@id=//label${named(label)}/@for] | //label${named(label)}//input`
const text = '//*[@aria-label="Text of the note"]'
const line = (words: string) => `${text}//*[contains(@class, "cm-line")][contains(., "${words}")]`
const [dialog, panel] = ['//*[@role="dialog"]', '//aside[contains(@class, "right-rail")]']
const saved = '//*[@data-test="save-state"][contains(., "Saved")]'
const card = (column: string) => `//*[@role="group"][@aria-label="${column}"]//a[contains(., "Order")]`
const [sentence, question] = ['Please get a laptop', 'Which model do we buy?']

const element = (path: string) =>
  `document.evaluate(${JSON.stringify(path)}, document, null, XPathResult.FIRST_ORDERED_NODE_TYPE).singleNodeValue`

/** Waits until an element is on the screen, and nothing covers its beginning. */
function isUncovered(ann: Hands, path: string) {
  const isOnTop = `((it) => {
    const { left, top, height } = it.getClientRects()[0]
    return it.contains(document.elementFromPoint(left + 8, top + height / 2))
  })(${element(path)})`
  return eventually(async () => expect(await ann.reads(isOnTop), path).toBe(true))
}

const isWide = (ann: Hands) => ann.reads<boolean>('innerWidth >= 768')

const showsPicture = (ann: Hands) =>
  eventually(async () => expect(await ann.reads(`${element(`${text}//img[@alt]`)}.naturalWidth`)).toBe(640))

async function selectsLastWord(ann: Hands) {
  await ann.click(line(sentence))
  await ann.type(`${keys.end}${keys.shift}${keys.left.repeat('laptop'.length)}${keys.release}`)
}

/** Ben is a colleague in a wide Chromium. `title` must be a word that no other note has. */
export async function spendsADay(ann: Hands, ben: Person, title: string): Promise<void> {
  await signsUp(ann)
  await writes(ann, title)
  await shares(ann, ben)
  await ben.opens(title)
  await comments(ann, ben)
  await suggests(ann, ben)
  await addsAPicture(ann, ben)
  await movesACard(ann, ben)
  await publishes(ann)
  await searches(ann, title)
  await ann.reload()
  await showsPicture(ann)
  await ann.find(card('Done'))
  await ann.find(line(sentence))
  await ann.screenshot('reloaded')
}

async function signsUp(ann: Hands) {
  const { email, name, password } = newAccount('Ann')
  await ann.open(`${stack().url}/sign-up`)
  for (const [label, value] of Object.entries({ 'E-mail': email, 'Your name': name, Password: password })) {
    await ann.click(field(label))
    await ann.type(value)
  }
  await ann.type(keys.enter)
}

async function writes(ann: Hands, title: string) {
  await ann.click('//button[@aria-label="New note" or starts-with(normalize-space(), "New note")]')
  await ann.find(text)
  await ann.type(`${title}${keys.enter}${sentence}${keys.enter}Thanks`)
  await ann.find(line('Thanks'))
  await ann.find(saved)
}

async function shares(ann: Hands, ben: Person) {
  await ann.click(button('Share', '//header'))
  await ann.find(dialog)
  await ann.type(ben.account.email)
  await ann.click(`//*[@role="option"][contains(., "${ben.account.name}")]`)
  await ann.find(`${dialog}//p${named('Only you can see this note.')}`)
  await ann.find(`${button('Share', dialog)}[not(@disabled)]`) // the tap has only chosen him
  await ann.click(button('Share', dialog))
  await ann.find('//*[@data-test="share"]')
  if (await isWide(ann)) await ann.find('//*[@data-test="private"]//*[@data-test="shared-mark"]')
  await ann.click(button('Copy link', dialog))
  await ann.find('//*[@data-notices]//*[contains(., "Link copied")]')
  await ann.screenshot('share')
  await ann.click(button('Close', dialog))
}

async function comments(ann: Hands, ben: Person) {
  const words = `${text}//*[contains(@class, "nw-comment")][.="laptop"]`
  await selectsLastWord(ann)
  await ann.click('//*[@data-test="comment-on-selection"]')
  await ann.type(question) // without waiting for the field
  await ann.find(`${panel}//*[@role="textbox"]`)
  await isUncovered(ann, line(sentence))
  await ann.screenshot('comment')
  await ann.type(keys.escape)
  await ann.click(words)
  await ann.find(`${panel}//*[@role="textbox"]`)
  await ann.type(' Ask @Ben')
  await ann.click(`//*[@role="option"][contains(., "${ben.account.name}")]`)
  await ann.click(`${panel}//button[@type="submit"]`)
  await ann.find(`//*[@data-test="thread"][contains(., "${question} Ask")]`)
  await ann.type(keys.escape)
  await ben.page.getByRole('button', { name: /open thread/ }).click()
  await ben.page.locator('[data-test=thread]').filter({ hasText: question }).waitFor()
  expect(await ben.text()).toBe(`${sentence}\n\nThanks`)
}

async function suggests(ann: Hands, ben: Person) {
  await ann.click(line('Thanks'))
  await ann.type(`${keys.end}${keys.shift}${keys.home}${keys.release}`)
  await ann.click('//*[@data-test="suggest-on-selection"]')
  await ann.type('Thank you')
  await ann.click(`${panel}//button[@type="submit"]`)
  await ben.page.getByRole('button', { name: 'Accept', exact: true }).click()
  await eventually(async () => expect(await ben.text()).toBe(`${sentence}\n\nThank you`))
  await ann.click(`${panel}//button[starts-with(@aria-label, "Close")]`)
}

async function addsAPicture(ann: Hands, ben: Person) {
  const folder = await mkdtemp(join(tmpdir(), 'noteworks-day-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const file = join(folder, 'chart.png')
  await writeFile(file, (await picture(ben, 'chart.png')).buffer)
  ben.mayComplain(/status of 404 .*\/files\//) // he may ask while it is still being sent
  await ann.click(line('Thank you'))
  await ann.type(`${keys.end}${keys.enter}${keys.enter}`)
  await ann.choosesFile(button('Add pictures or files'), file)
  await showsPicture(ann)
  await ben.body.getByRole('img', { name: 'chart' }).waitFor()
}

async function movesACard(ann: Hands, ben: Person) {
  await ann.click(line(sentence))
  await ann.type(`${keys.control}${keys.end}${keys.release}${keys.enter}/board`)
  await ann.click('//*[@role="option"][contains(., "Board")]')
  await ann.click(button('New in To do'))
  await ann.type(`Order${keys.enter}`)
  await ann.click(button('Move Order'))
  await ann.click(`//*[@role="menuitem"]${named('Done')}`)
  await ben.page.getByRole('group', { name: 'Done', exact: true }).getByRole('link', { name: 'Order' }).waitFor()
  await ann.screenshot('board')
}

async function publishes(ann: Hands) {
  const create = `${dialog}//section//button[@type="submit"]`
  await ann.click(button('Share', '//header'))
  await ann.click(button('Create public link', dialog))
  await isUncovered(ann, create)
  await ann.screenshot('link')
  await ann.click(create)
  await ann.find(button('Copy public link', dialog))
  await ann.click(button('Close', dialog))
  await isUncovered(ann, '//header//*[@data-test="public-mark"]')
}

/** On a phone, the way to the search leads back from a card to its board, and from there to the list. */
async function searches(ann: Hands, title: string) {
  await ann.click(card('Done'))
  await ann.find('//nav//a[contains(@href, "/n/")]')
  await ann.find('//*[contains(@aria-label, "Status") or contains(., "Status")]')
  if (!(await isWide(ann))) {
    await ann.click(button('Back'))
    await ann.find(card('Done'))
    await ann.click(button('Back'))
  }
  await ann.click('//button[@aria-label="Search" or span[.="Search"]]')
  await ann.find(dialog)
  await ann.type(title)
  await ann.click(`//*[@role="option"][.//mark][contains(., "${title}")]`)
  await ann.find(line(sentence))
}
