import { describe, expect, it } from 'vitest'
import { timeLimit } from '../src/testing/timeLimit'
import { eventually, newAccount, stack, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

/** Two people who have signed up, each with their own browser. */
async function two() {
  const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
  return { ann, ben }
}

describe('the main job', () => {
  it('the owner writes and shares a note, someone who just signed up sees it live, and both edit it', async () => {
    const owner = await at({ name: 'owner', ...stack().owner })
    await owner.signsIn()
    const ben = await at(newAccount('Ben'))
    await ben.signsUp()
    await ben.page.getByText('No notes yet.').waitFor()

    const title = `Launch plan ${Date.now()}`
    await owner.writes(title, 'First line.\n\nSecond line.')
    const begin = Date.now()
    await owner.shares(ben.account, 'can edit')
    await ben.row(title).getByText('Changed since you last read it').waitFor()
    expect(Date.now() - begin).toBeLessThan(timeLimit(5_000))
    await ben.page.getByText(/shared “Launch plan/).first().waitFor()
    await owner.closesDialog()

    await ben.opens(title)
    await ben.cursorAfter('Second line.')
    await ben.types(' By Ben.')
    await eventually(async () => expect(await owner.text()).toBe('First line.\n\nSecond line. By Ben.'))
    await owner.page.locator('.nw-cursor-name', { hasText: ben.account.name }).waitFor()
    await owner.screenshot('remote-change')

    await owner.cursorAfter('First line.')
    await owner.types(' By the owner.')
    await eventually(async () => expect(await ben.text()).toBe('First line. By the owner.\n\nSecond line. By Ben.'))

    await owner.title.fill(`${title}, renamed`)
    await eventually(async () => expect(await ben.title.inputValue()).toBe(`${title}, renamed`))
    await ben.row(`${title}, renamed`).waitFor()
    await Promise.all([owner.sees('Saved'), ben.sees('Saved')])
  })

  it('each sees that the other is there, and that they are not any more', async () => {
    const { ann, ben } = await two()
    await ann.writes('Together', 'Words.')
    await ann.shares(ben.account, 'can edit')
    await ann.closesDialog()
    await ben.opens('Together')
    await Promise.all([
      ann.page.getByRole('img', { name: `Here now: ${ben.account.name}` }).waitFor(),
      ben.page.getByRole('img', { name: `Here now: ${ann.account.name}` }).waitFor(),
    ])
    await ann.screenshot('here-now')
    await ann.expectAccessibleInLightAndDark('here-now')
    await ben.page.close()
    await ann.page.getByRole('img', { name: /^Here now/ }).waitFor({ state: 'detached' })
  })

  it('a share that is taken away is gone within a second', async () => {
    const { ann, ben } = await two()
    await ann.writes('For a while', 'Secret words.')
    await ann.shares(ben.account, 'can view')
    await ben.row('For a while').click()
    await ben.page.getByRole('article').getByText('Secret words.').waitFor()
    await ben.page.getByText('You can view this note.').waitFor()

    await ann.page.getByRole('button', { name: `Remove ${ben.account.name}` }).click()
    await ann.page.getByText(`${ben.account.name} can no longer see this note`).first().waitFor()
    const since = Date.now()
    await ben.page.getByText('You can no longer see this note.').first().waitFor()
    await ben.row('For a while').waitFor({ state: 'detached' })
    expect(Date.now() - since).toBeLessThan(timeLimit(1_000))
    expect(await ben.page.getByText('Secret words.').count()).toBe(0)
  })

  it('someone asks for a note by its address, and it opens when the owner shares it', async () => {
    const { ann, ben } = await two()
    await ann.writes('Half a secret', 'Only by request.')
    ben.mayComplain(/404/)
    await ben.page.goto(ann.page.url())
    await ben.page.getByText('Note not found').waitFor()
    await ben.page.getByRole('button', { name: 'Ask for access' }).click()
    await ben.page.getByText('its editors now see your request').waitFor()
    await ben.expectAccessibleInLightAndDark('asked')

    await ann.page.getByText(`${ben.account.name} asks to see “Half a secret”`).first().waitFor()
    await ann.page.getByRole('button', { name: 'Share 1 Access requests' }).click()
    const request = ann.page.getByRole('region', { name: 'Access requests' })
    await request.getByText(`${ben.account.name} asks to see this note.`).waitFor()
    await ann.expectAccessibleInLightAndDark('asks')
    await request.getByRole('button', { name: 'Share', exact: true }).click()
    await request.waitFor({ state: 'detached' })
    await ben.page.getByRole('article').getByText('Only by request.').waitFor()
  })

  it('the text and the cursor stay where they were when others write above', async () => {
    const { ann, ben } = await two()
    const lines = Array.from({ length: 120 }, (_, i) => `Line ${i}.`)
    await ann.writes('Long', lines.join('\n\n'))
    await ann.shares(ben.account, 'can edit')
    await ann.closesDialog()
    await ben.opens('Long')
    const scroller = ben.page.locator('[data-test=note-scroll]')
    /** How far below the top of the window the line is that Ben looks at. */
    const place = () =>
      scroller.evaluate((pane) => {
        const line = [...pane.querySelectorAll('.cm-line, article p')].find((l) => l.textContent!.startsWith('Line 40.'))
        return line ? Math.round(line.getBoundingClientRect().top) : -1
      })
    const scrolls = () =>
      eventually(async () => {
        await scroller.evaluate((pane) => (pane.scrollTop = 1_600)) // it stays at the top until the text is drawn
        expect(await place()).toBeGreaterThan(100)
      })
    let written = 0
    const staysWhenAnnWrites = async () => {
      const before = await place()
      const words = `Above ${++written}.`
      await ann.body.click()
      await ann.page.keyboard.press('ControlOrMeta+Home')
      await ann.types(`${words}\n\nAnd more.\n\n`)
      await eventually(async () => {
        expect(await ben.page.locator('[data-list-item][aria-current]').textContent()).toContain(`${words} And more.`)
      })
      await eventually(async () => expect(Math.abs((await place()) - before)).toBeLessThanOrEqual(2))
    }

    await ben.body.waitFor()
    await scrolls()
    await ben.cursorAfter('Line 40.')
    // Several edits arrive before the editor draws.
    await ben.page.evaluate(() => (window.requestAnimationFrame = (draw) => window.setTimeout(draw, 300, 0)))
    await staysWhenAnnWrites()
    await ben.types(' Mine.')
    await ben.sees('Saved')
    await eventually(async () => expect(await ben.text()).toContain('Line 40. Mine.'))

    // Without the cursor in the text, the browser keeps it in its place.
    await ben.page.reload()
    await ben.page.getByRole('button', { name: 'Write' }).click()
    await ben.title.focus()
    await scrolls()
    await staysWhenAnnWrites()

    await ben.page.getByRole('button', { name: 'Read' }).click()
    await scrolls()
    await staysWhenAnnWrites()
  })

  it('pins, archives, tags, trashes and restores', async () => {
    const ann = await signedUp('Ann')
    await ann.writes('Tidy me', 'Words.')
    const menu = async (item: string) => {
      await ann.page.getByRole('button', { name: 'More about this note' }).click()
      await ann.page.getByRole('menuitem', { name: item, exact: true }).click()
    }
    const rail = (name: string) => ann.page.getByRole('navigation', { name: 'Notes' }).getByRole('link', { name }).first().click()

    await ann.page.getByRole('button', { name: 'Add a tag' }).click()
    await ann.page.getByRole('combobox', { name: 'Add a tag' }).or(ann.page.getByLabel('Add a tag')).first().fill('garden')
    await ann.page.keyboard.press('Enter')
    await ann.page.keyboard.press('Escape')
    await rail('garden')
    await ann.row('Tidy me').click()

    await menu('Pin')
    await rail('Pinned')
    await ann.row('Tidy me').click()
    await menu('Hide for me')
    await rail('Recent')
    await ann.page.getByText('No notes yet.').waitFor()
    await rail('Hidden for me')
    await ann.row('Tidy me').click()
    await menu('Show for me again')
    await menu('Move to trash')
    await rail('Trash')
    await ann.row('Tidy me').click()
    await ann.page.getByText('This note is in the trash.').waitFor()
    await ann.expectAccessibleInLightAndDark('trash')
    await ann.page.getByRole('button', { name: 'Restore' }).click()
    await ann.title.waitFor()
    await menu('Move to trash')
    await rail('Trash')
    await ann.row('Tidy me').click()
    await ann.page.getByRole('button', { name: 'Delete permanently' }).click()
    await ann.page.getByRole('dialog').getByRole('button', { name: 'Delete permanently' }).click()
    await ann.page.getByText('The trash is empty.').waitFor()
  })

  it('finds notes while typing, and marks what was found', async () => {
    const ann = await signedUp('Ann')
    await ann.writes('Herbs', 'Rosemary and thyme.')
    await ann.writes('季度回顾', '我们比计划提前两周完成了迁移。')
    const find = async (q: string, title: string, mark: string) => {
      await ann.page.keyboard.press('ControlOrMeta+k')
      await ann.page.getByRole('combobox', { name: 'Search and commands' }).fill(q)
      const hit = ann.page.getByRole('option').filter({ hasText: title })
      await hit.locator('mark', { hasText: mark }).first().waitFor()
      await ann.page.keyboard.press('Enter')
      await eventually(async () => expect(await ann.title.inputValue()).toBe(title))
    }
    await find('thyme', 'Herbs', 'thyme')
    await find('度回', '季度回顾', '度回')
  })

  it('leads from the palette to all results, and from a hit to its passage', async () => {
    const ann = await signedUp('Ann')
    const filler = Array.from({ length: 80 }, (_, i) => `Paragraph ${i}.`).join('\n\n')
    await ann.writes('Old herbs', 'A receipt.')
    await ann.writes('Handbook', `${filler}\n\n## Expenses\n\nKeep the receipt for the marzipan.\n\n${filler}`)
    await ann.page.keyboard.press('ControlOrMeta+k')
    await ann.page.getByRole('combobox', { name: 'Search and commands' }).fill('receipts marzpian')
    await ann.page.getByRole('option').locator('mark', { hasText: 'marzipan' }).waitFor()
    await ann.page.getByRole('option', { name: 'All results, with filters' }).click()
    await ann.page.waitForURL(/search\?q=/)
    await ann.page.reload()
    await ann.page.getByText('No note has “marzpian”. These results are for “marzipan”.').waitFor()
    const hits = ann.page.getByRole('list', { name: 'Results' }).getByRole('link')
    expect(await hits.allInnerTexts()).toEqual([expect.stringContaining('Expenses: Keep the receipt'), expect.stringContaining('Without: marzipan')])
    await ann.expectAccessibleInLightAndDark('results')

    await ann.page.getByLabel('Changed until').fill('2020-01-01')
    await ann.page.getByRole('button', { name: 'Clear the filters' }).click()
    const isOnScreen = () => ann.page.getByText('Keep the receipt for').evaluate((e) => e.getBoundingClientRect().top > 0 && e.getBoundingClientRect().bottom < innerHeight)
    await hits.first().click()
    await ann.page.locator('.nw-passage', { hasText: 'Keep the receipt' }).waitFor()
    await eventually(async () => expect(await isOnScreen()).toBe(true))

    await ann.page.getByRole('button', { name: 'Read', exact: true }).click()
    await ann.page.goBack()
    await hits.first().click()
    await eventually(async () => expect(await ann.page.evaluate(() => [...CSS.highlights.get('nw-passage')!].join())).toContain('Keep the receipt for the marzipan'))
    expect(await isOnScreen()).toBe(true)
  })

  it('brings an earlier version back', async () => {
    const ann = await signedUp('Ann')
    const first = 'The first words. '.repeat(8) // the server keeps a version at once if 100 bytes are deleted
    await ann.writes('Versions', first)
    await ann.body.click()
    await ann.page.keyboard.press('ControlOrMeta+a')
    await ann.types('Something else.')
    await ann.sees('Saved')
    await ann.page.getByRole('button', { name: 'Outline and history' }).click()
    await ann.page.getByRole('tab', { name: 'History' }).click()
    const versions = ann.page.getByRole('tabpanel').getByRole('listitem')
    await eventually(async () => expect(await versions.count()).toBeGreaterThan(1))
    await versions.nth(1).getByRole('button').click()
    await ann.page.getByRole('article', { name: /^Version/ }).getByText('The first words.').waitFor()
    await ann.page.getByRole('button', { name: 'Restore this version' }).click()
    await eventually(async () => expect(await ann.text()).toBe(first))
  })
})
