// Notes in notes: a handbook is built, shared once, restricted and moved.
import type { Locator } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { api } from './api'
import { tokenOf } from './command'
import { eventually, newAccount, sharedBrowser, type Person } from './world'

const { at, signedUp: signsUp } = sharedBrowser({ worker: false })

/** When a tree goes to the trash, pages read everything again, and may ask for its notes before they have dropped them. */
async function signedUp(...who: Parameters<typeof signsUp>): Promise<Person> {
  const person = await signsUp(...who)
  person.mayComplain(/status of 404 .*\/api\/v1\/notes[/?]/)
  return person
}

const rail = ({ page }: Person) => page.getByRole('navigation', { name: 'Notes', exact: true })
const item = (within: Locator, title: string) => within.getByRole('treeitem', { name: new RegExp(`^${title}(, Restricted)?$`) })
const row = (person: Person, title: string) => item(rail(person), title).locator('> div')

/** Waits until a section of the rail shows these titles, with a dash for each level. */
async function shows(person: Person, section: string, expected: string[]): Promise<void> {
  const rows = rail(person).locator(`[data-test=${section}] [role=treeitem]`)
  const drawn = () =>
    rows.evaluateAll((all) => all.map((one) => '-'.repeat(all.filter((other) => other !== one && other.contains(one)).length) + one.ariaLabel))
  await eventually(async () => expect(await drawn()).toEqual(expected))
}

async function hasOpen(person: Person, title: string): Promise<void> {
  await eventually(async () => expect(await person.title.inputValue()).toBe(title))
}

async function opens(person: Person, title: string): Promise<void> {
  await row(person, title).click()
  await hasOpen(person, title)
}

/** Names the empty note that has just opened. */
async function names(person: Person, title: string): Promise<void> {
  await hasOpen(person, '')
  await person.title.and(person.page.locator(':focus')).waitFor()
  await person.types(title)
  await person.sees('Saved')
}

async function addsBelow(person: Person, parent: string, title: string): Promise<void> {
  await row(person, parent).hover()
  await row(person, parent).locator('[data-test=add]').click()
  await names(person, title)
  await row(person, title).waitFor()
}

async function chooses({ page }: Person, entry: string): Promise<void> {
  await page.getByRole('button', { name: 'More about this note' }).click()
  await page.getByRole('menu').getByText(entry, { exact: true }).click()
}

describe('trees', { timeout: 180_000 }, () => {
  it('one person builds a handbook and shares it once; the other sees it grow, loses a restricted page, and types while it moves', async () => {
    const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
    await ann.writes('Handbook', 'How we work.')
    await addsBelow(ann, 'Handbook', 'People')
    await ann.page.locator('section[aria-label="List of notes"]').waitFor({ state: 'detached' })
    await opens(ann, 'Handbook')
    await ann.shares(ben.account, 'can edit')
    await ann.closesDialog()

    await row(ben, 'Handbook').locator('[data-test=toggle]').click()
    await addsBelow(ann, 'People', 'Salaries')
    await addsBelow(ann, 'People', 'Holidays')
    await addsBelow(ann, 'Handbook', 'Office')
    await row(ben, 'People').locator('[data-test=toggle]').click()
    await shows(ben, 'shared', ['Handbook', '-People', '--Salaries', '--Holidays', '-Office'])

    await Promise.all([opens(ben, 'Salaries'), opens(ann, 'Salaries')])
    await ann.page.getByRole('button', { name: 'Share', exact: true }).click()
    await ann.page.getByText('can edit, from Handbook').waitFor()
    await ann.expectAccessibleInLightAndDark('tree-share')
    ben.mayComplain(/404/)
    await ann.page.getByLabel('Only these people').check()
    await ben.page.getByText('You can no longer see this note').waitFor()
    await shows(ben, 'shared', ['Handbook', '-People', '--Holidays', '-Office'])
    await ann.page.getByText('Only you can see this note.').waitFor()
    await ann.closesDialog()

    await opens(ben, 'Holidays')
    await ben.body.click()
    const sentence = 'Thirty days a year, and the days between the years.'
    await Promise.all([ben.page.keyboard.type(sentence, { delay: 40 }), row(ann, 'Holidays').dragTo(row(ann, 'Office'))])
    await ben.page.getByRole('navigation', { name: 'Notes above' }).getByText('Office').waitFor()
    await shows(ben, 'shared', ['Handbook', '-People', '-Office', '--Holidays'])
    await opens(ann, 'Holidays')
    await eventually(async () => expect(await ann.text()).toBe(sentence))

    await row(ann, 'Office').dragTo(row(ann, 'People'), { targetPosition: { x: 80, y: 2 } })
    await shows(ben, 'shared', ['Handbook', '-Office', '--Holidays', '-People'])

    await row(ann, 'Office').dragTo(row(ann, 'Salaries'))
    const question = ann.page.getByRole('dialog', { name: 'This move changes who has access' })
    await question.locator('[data-test=lose]').getByText(ben.account.name).waitFor()
    await ann.screenshot('tree-question')
    await question.getByRole('button', { name: 'Cancel' }).click()

    await ben.page.reload()
    await shows(ben, 'shared', ['Handbook', '-Office', '--Holidays', '-People'])
    await opens(ben, 'Handbook')
    await ben.expectAccessibleInLightAndDark('tree')
    await ben.page.keyboard.press('Control+k')
    await ben.types('thirty')
    await ben.page.locator('[data-test=path]').getByText('Handbook / Office').waitFor()
  })

  it('an emoji that begins a title is the icon, and a letter jumps to the word after it', async () => {
    const ann = await signedUp('Ann')
    for (const title of ['🚀 Launch', 'Budget']) await ann.writes(title, 'text')
    expect(await row(ann, '🚀 Launch').locator('.emoji-icon, a').allTextContents()).toEqual(['🚀', 'Launch'])
    await item(rail(ann), 'Budget').press('l')
    await item(rail(ann), '🚀 Launch').and(ann.page.locator(':focus')).waitFor()
    await ann.page.keyboard.press('Control+k')
    const found = ann.page.getByRole('option', { name: '🚀 Launch' })
    await found.waitFor()
    expect(await found.locator('svg, .emoji-icon, bdi').allTextContents()).toEqual(['🚀', 'Launch'])
  })

  it('the keyboard does it all, and so does a phone', async () => {
    const ann = await signedUp('Ann')
    const { page } = ann
    const { keyboard } = page
    const tabsTo = (target: Locator) =>
      eventually(async () => {
        await keyboard.press('Tab')
        expect(await target.and(page.locator(':focus')).count()).toBe(1)
      })
    const presses = async (target: Locator) => (await target.focus(), await keyboard.press('Enter'))
    const space = `Space ${newAccount('').name.trim()}`

    await tabsTo(page.getByRole('button', { name: 'New space' }))
    await keyboard.press('Enter')
    await page.getByLabel('Name', { exact: true }).and(page.locator(':focus')).waitFor()
    await keyboard.type(`${space}\n`)
    await hasOpen(ann, space)
    for (const title of ['One', 'Two']) {
      await presses(page.getByRole('button', { name: 'Add a note below' }))
      await names(ann, title)
      await presses(page.getByRole('navigation', { name: 'Notes above' }).getByRole('link'))
      await hasOpen(ann, space)
    }

    await item(rail(ann), space).focus()
    for (const key of ['ArrowLeft', 'ArrowRight']) await keyboard.press(key)
    await item(rail(ann), 'Two').waitFor()
    for (const key of ['ArrowRight', 't', 'Enter']) await keyboard.press(key)
    await hasOpen(ann, 'Two')
    await presses(page.getByRole('button', { name: 'More about this note' }))
    await presses(page.getByRole('menuitem', { name: 'Move to…' }))
    const dialog = page.getByRole('dialog')
    await tabsTo(dialog.getByRole('treeitem').first())
    await presses(item(dialog, 'One'))
    await ann.expectAccessibleInLightAndDark('tree-move')
    await tabsTo(dialog.getByRole('button', { name: 'Move', exact: true }))
    await keyboard.press('Enter')
    await item(item(rail(ann), 'One'), 'Two').waitFor()

    const phone = await at(ann.account, { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true })
    await phone.signsIn()
    await phone.page.getByRole('button', { name: 'Open the menu' }).tap()
    for (const title of [space, 'One']) await row(phone, title).locator('[data-test=toggle]').tap()
    await row(phone, 'Two').waitFor()
    await phone.screenshot('tree-phone-rail')
    await row(phone, 'Two').tap()
    await hasOpen(phone, 'Two')
    await phone.screenshot('tree-phone-note')
    await chooses(phone, 'Move to…')
    await phone.page.getByRole('button', { name: 'At the top' }).tap()
    await phone.screenshot('tree-phone-move')
    await phone.page.getByRole('button', { name: 'Move', exact: true }).tap()
    await phone.page.locator('[data-test=lose]').getByText('Everybody in').waitFor()
    await phone.page.getByRole('button', { name: 'Move', exact: true }).tap()
    await shows(ann, 'private', ['Two'])

    await opens(ann, space) // other tests have everybody's spaces in their rail
    await chooses(ann, 'Move to trash')
    await item(rail(ann), space).waitFor({ state: 'detached' })
  })

  it('a note moves to the owner’s spaces when an editor shares it with everybody, and back when that ends', async () => {
    const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
    await ann.writes('Roadmap', 'For all, soon.')
    await ann.shares(ben.account, 'can edit')
    await ann.closesDialog()
    await shows(ann, 'private', ['Roadmap'])

    const [token, everybody] = [await tokenOf(ben), `notes/${new URL(ann.page.url()).pathname.split('/').at(-1)}/groups/everybody`]
    await api(token, 'PUT', everybody, { role: 'viewer' })
    await item(rail(ann).locator('[data-test=spaces]'), 'Roadmap').waitFor()
    await shows(ann, 'private', [])
    await api(token, 'DELETE', everybody)
    await shows(ann, 'private', ['Roadmap'])
  })

  it('the trash says where a note was, and shows the notes below it', async () => {
    const ann = await signedUp('Ann')
    const { page } = ann
    await ann.writes('Summer party', 'In July.')
    await addsBelow(ann, 'Summer party', 'Menu')
    await addsBelow(ann, 'Summer party', '🎈 Guests')
    await chooses(ann, 'Move to trash')
    await shows(ann, 'private', ['Summer party', '-Menu'])
    await opens(ann, 'Summer party')
    await chooses(ann, 'Move to trash')
    await shows(ann, 'private', [])

    await rail(ann).getByRole('link', { name: 'Trash' }).click()
    await ann.row('Guests').filter({ hasText: 'From “Summer party”' }).click()
    await page.getByRole('navigation', { name: 'Notes above' }).getByRole('link', { name: 'Summer party' }).click()
    const below = page.getByRole('region', { name: 'Notes below' }).getByRole('link')
    await eventually(async () => expect(await below.locator('bdi').allInnerTexts()).toEqual(['Menu', 'Guests']))
    expect(await below.locator('svg, .emoji-icon').allTextContents()).toEqual(['', '🎈'])
    await ann.screenshot('trash-tree')
    await below.first().click()
    await page.getByRole('heading', { name: 'Menu' }).waitFor()
  })

  it('an old link leads the owner of a trashed note to the trash', async () => {
    const ann = await signedUp('Ann')
    await ann.writes('Old plan', 'No longer needed.')
    await shows(ann, 'private', ['Old plan'])
    const link = ann.page.url()
    await chooses(ann, 'Move to trash')
    await shows(ann, 'private', [])

    await ann.page.goto(link)
    await ann.page.getByText('This note is in the trash').waitFor()
    await ann.page.getByRole('button', { name: 'Restore' }).click()
    await shows(ann, 'private', ['Old plan'])
  })

  it('templates, duplicates, many notes at once, tags, and a public link with the notes below', async () => {
    const ann = await signedUp('Ann')
    const { page } = ann
    await ann.writes('Minutes', 'By {{name}}')
    await chooses(ann, 'Offer as a template')
    await ann.sees('Saved')
    await ann.writes('Guide', 'Welcome.')
    await page.getByRole('button', { name: 'Below it, from a template' }).click()
    await page.getByRole('menuitem', { name: 'Minutes' }).click()
    await eventually(async () => expect(await ann.text()).toBe(`By ${ann.account.name}`))
    await ann.title.fill('Monday')
    await opens(ann, 'Guide')
    await chooses(ann, 'Duplicate with the notes below')
    await hasOpen(ann, 'Guide (copy)')
    await page.getByRole('region', { name: 'Notes below' }).getByRole('link', { name: 'Monday' }).waitFor()

    await chooses(ann, 'Offer as a template')
    await ann.sees('Saved')
    await page.getByRole('button', { name: 'From a template', exact: true }).click()
    const template = page.url()
    await page.getByRole('menuitem', { name: 'Guide (copy)' }).click()
    await page.getByRole('button', { name: 'Create note' }).click()
    await page.waitForURL((url) => url.href !== template)
    await page.getByRole('region', { name: 'Notes below' }).getByRole('link', { name: 'Monday' }).waitFor()
    await chooses(ann, 'Move to trash')
    await eventually(async () => expect(await item(rail(ann), 'Guide \\(copy\\)').count()).toBe(1))

    await page.getByRole('link', { name: 'Recent' }).click()
    await page.getByRole('button', { name: 'Select notes' }).click()
    for (const name of ['Guide (copy)', 'Minutes']) await page.getByRole('checkbox', { name, exact: true }).check()
    await ann.expectAccessibleInLightAndDark('tree-select')
    await page.getByRole('button', { name: 'Add tag' }).click()
    await page.getByRole('textbox', { name: 'Tag' }).fill('work/old')
    await page.keyboard.press('Enter')
    await page.getByText('2 notes changed.').first().waitFor()
    await page.getByRole('button', { name: 'Move to…' }).click()
    await item(page.getByRole('dialog'), 'Guide').locator('> div').click()
    await page.getByRole('button', { name: 'Move', exact: true }).click()
    await item(item(rail(ann), 'Guide'), 'Minutes').waitFor()

    await rail(ann).getByRole('button', { name: 'work' }).click()
    await rail(ann).getByRole('link', { name: 'old 2' }).click()
    const renames = async () => {
      await page.getByRole('button', { name: 'Rename tag' }).click()
      await page.getByRole('textbox', { name: 'Tag' }).fill('done')
      await page.keyboard.press('Enter')
    }
    let changes = 0
    await page.route('**/api/v1/notes/*', (route) => (route.request().method() === 'PATCH' && ++changes === 2 ? undefined : route.continue()))
    await renames()
    await eventually(async () => expect(changes).toBe(2))
    await page.reload()
    await page.getByText('Rename “work/old”: stopped after 1 of 2 notes.').first().waitFor()
    await page.getByRole('button', { name: 'Close', exact: true }).click()
    await renames()
    await rail(ann).getByRole('link', { name: 'done 2' }).waitFor()
    await page.getByRole('heading', { name: 'Tagged “done”' }).waitFor()
    await ann.row('Minutes').waitFor()
    await page.getByRole('button', { name: 'Select notes' }).click()
    await page.getByRole('checkbox', { name: 'Select all' }).check()
    await page.getByRole('button', { name: 'Move to trash' }).click()
    await shows(ann, 'private', ['Guide', '-Monday'])

    await opens(ann, 'Monday')
    const monday = new URL(page.url()).pathname
    await opens(ann, 'Guide')
    await ann.cursorAfter('Welcome.')
    await ann.types(` See [the first day](${monday}).`)
    await ann.sees('Saved')
    await page.getByRole('button', { name: 'Share', exact: true }).click()
    await page.getByRole('button', { name: /public link/i }).click()
    await page.getByLabel('Also show the notes below').check()
    await page.getByRole('button', { name: 'Create link' }).click()
    const stranger = await at(newAccount('Stranger'))
    await stranger.page.goto(await page.getByRole('dialog').getByRole('textbox').last().inputValue())
    await stranger.page.getByRole('navigation', { name: 'Notes below' }).getByRole('link', { name: 'Monday' }).waitFor()
    await stranger.expectAccessibleInLightAndDark('tree-public')
    await stranger.page.getByRole('link', { name: 'the first day' }).click()
    await stranger.page.getByRole('heading', { name: 'Monday' }).waitFor()
    await stranger.page.getByRole('navigation', { name: 'Notes above' }).getByRole('link', { name: 'Guide' }).waitFor()
  })
})
