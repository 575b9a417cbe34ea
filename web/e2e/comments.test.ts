import { describe, expect, it } from 'vitest'
import { hand } from './picture'
import { eventually, type Person, sharedBrowser } from './world'

const { signedUp } = sharedBrowser()

/** The editor puts a script's selection back if it draws before it has read that, as it does when others type. */
async function selectsBy({ page }: Person, words: string, select: () => Promise<void>) {
  await eventually(async () => {
    await select()
    const selected = await page.evaluate(async () => {
      for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame)
      const content = getSelection()!.getRangeAt(0).cloneContents()
      content.querySelectorAll('[contenteditable=false]').forEach((widget) => widget.remove())
      return content.textContent
    })
    expect(selected).toBe(words)
  })
}

/** Selects words in the editor or in the reading view. */
const selects = (person: Person, words: string) => selectsBy(person, words, () => setSelection(person, words))

async function setSelection({ page }: Person, words: string) {
  const text = page.locator('.cm-content, article.prose').first()
  await text.getByText(words.split(' ')[0]!).first().waitFor()
  await text.evaluate((content, wanted) => {
    const walker = document.createTreeWalker(content, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const at = node.textContent!.indexOf(wanted)
      if (at < 0) continue
      ;(content as HTMLElement).focus({ preventScroll: true })
      getSelection()!.setBaseAndExtent(node, at, node, at + wanted.length)
      return
    }
    throw new Error(`no ${wanted} in the text`)
  }, words)
}

async function comments(person: Person, words: string, body: string) {
  const { page } = person
  await selects(person, words)
  await page.locator('[data-test=comment-on-selection]').click()
  await page.getByRole('textbox', { name: 'Write a comment' }).fill(body)
  await page.getByRole('button', { name: 'Comment', exact: true }).click()
  await thread(person, words).waitFor()
}

const thread = ({ page }: Person, words: string) => page.locator('[data-test=thread]').filter({ hasText: words })
/** The marked words of each thread. The cursors of others divide them. */
const commented = ({ page }: Person) =>
  page.locator('.cm-content .nw-comment').evaluateAll((marks) => {
    const words = new Map<string, string>()
    for (const mark of marks as HTMLElement[]) words.set(mark.dataset.thread!, (words.get(mark.dataset.thread!) ?? '') + mark.textContent)
    return [...words.values()]
  })

async function suggests(person: Person, words: string, replacement: string) {
  const { page } = person
  await selects(person, words)
  await page.locator('[data-test=suggest-on-selection]').click()
  await page.getByRole('textbox', { name: 'Replace with' }).fill(replacement)
  await page.getByRole('region', { name: 'New suggestion' }).getByRole('button', { name: 'Suggest' }).click()
  await page.getByRole('region', { name: 'New suggestion' }).waitFor({ state: 'detached' })
}

describe('suggestions', () => {
  it('show in the text with a name until an editor accepts or rejects them', async () => {
    const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
    const title = `Draft ${Date.now()}`
    await ann.writes(title, 'We launch on Monday at nine, in the small room, with cake.')
    await ann.shares(ben.account, 'can comment')
    await ann.closesDialog()
    await ben.opens(title)
    await suggests(ben, 'on Monday', 'on Friday')
    await suggests(ben, 'nine', 'nine sharp')
    await suggests(ben, 'small', 'large')
    await suggests(ben, 'cake', 'fruit')
    const inserted = ({ page }: Person) => page.locator('.nw-suggested ins').allTextContents()
    for (const person of [ann, ben]) await eventually(async () => expect(await inserted(person)).toEqual(['Friday', ' sharp', 'large', 'fruit']))
    expect(await ann.page.locator('.nw-struck').allTextContents()).toEqual(['Monday', 'small', 'cake'])
    expect(await ben.page.locator('article.prose').first().textContent()).toContain(`on MondayFriday${ben.account.name} at nine sharp`)
    expect(await ben.page.getByRole('button', { name: 'Accept' }).count()).toBe(0)
    await ben.expectAccessibleInLightAndDark('suggestions-read')

    await selects(ann, 'small')
    await ann.types('blue')
    await ann.page.locator('.nw-suggested').first().click()
    await thread(ann, 'large').getByText('Outdated').waitFor()
    await ann.expectAccessibleInLightAndDark('suggestions')
    await thread(ann, 'fruit').getByRole('button', { name: 'Reject' }).click()
    await ann.page.getByText('3 suggestions').waitFor()
    ann.mayComplain(/409.*accept/) // the outdated one
    await ann.page.getByRole('button', { name: 'Accept all' }).click()
    await eventually(async () => expect(await ben.page.locator('article.prose').first().innerText()).toBe('We launch on Friday at nine sharp, in the blue room, with cake.'))

    await ann.cursorAfter('We ')
    await ann.page.keyboard.press('Home')
    await ann.page.keyboard.press('Alt+Shift+Enter')
    await ann.page.getByRole('textbox', { name: 'Insert' }).fill('Today: ')
    await ann.page.setViewportSize({ width: 375, height: 740 })
    await ann.expectAccessibleInLightAndDark('new-suggestion-narrow')
    await ann.page.setViewportSize({ width: 1440, height: 900 })
    await ann.cursorAfter('with cake')
    await ann.types('s')
    await ann.sees('Saved')
    await ann.page.getByRole('textbox', { name: 'Insert' }).press('ControlOrMeta+Enter')
    await eventually(async () => expect(await ben.page.locator('article.prose').first().textContent()).toMatch(/^Today: .*We launch/))
    await thread(ann, 'Today').getByRole('button', { name: 'Accept' }).click()
    await eventually(async () => expect(await ann.text()).toMatch(/^Today: We launch/))

    await ann.page.getByRole('tab', { name: 'History' }).click()
    await ann.page.getByText(`${ben.account.name} and ${ann.account.name}`).first().waitFor()
  })
})

describe('comments', () => {
  it('keep a dropped file out of the note, and are sent with the link that was just typed', async () => {
    const ann = await signedUp('Ann')
    const { page } = ann
    await ann.writes('Plan', 'Some text')
    await selects(ann, 'text')
    await page.locator('[data-test=comment-on-selection]').click()
    const field = page.getByRole('textbox', { name: 'Write a comment' })
    await hand(field, 'drop', { name: 'private.csv', mimeType: 'text/csv', buffer: Buffer.from('') })
    await field.pressSequentially('see www.example.org')
    await page.keyboard.press('ControlOrMeta+Enter')
    await thread(ann, 'see').getByRole('link', { name: 'www.example.org' }).waitFor()
    await field.waitFor({ state: 'detached' })
    expect(await ann.text()).toBe('Some text')
  })

  it('stay with their words while others type, and go when they are resolved', async () => {
    const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
    const title = `Launch ${Date.now()}`
    await ann.writes(title, 'We launch on Monday at nine.')
    await ann.shares(ben.account, 'can edit')
    await ann.closesDialog()
    await ben.opens(title)

    await ben.cursorAfter('We ')
    const typing = (async () => {
      for (const letter of 'really want to and will ') await ben.types(letter)
    })()
    await comments(ann, 'on Monday', 'Is that **sure**?')
    await typing
    for (const person of [ann, ben]) {
      await eventually(async () => expect(await person.text()).toBe('We really want to and will launch on Monday at nine.'))
      await eventually(async () => expect(await commented(person)).toEqual(['on Monday']))
    }

    await ben.page.locator('.nw-comment').first().click()
    await thread(ben, 'on Monday').getByText('sure', { exact: true }).waitFor()
    await thread(ben, 'on Monday').getByRole('button', { name: 'Reply' }).click()
    await ben.page.getByRole('textbox', { name: 'Reply' }).fill('Yes, the office is booked.')
    await ben.page.reload() // what is typed stays on the device
    await ben.page.getByRole('button', { name: 'Comments: one open thread' }).click()
    expect(await ben.page.getByRole('textbox', { name: 'Reply' }).textContent()).toBe('Yes, the office is booked.')
    await thread(ben, 'on Monday').locator('form').getByRole('button', { name: 'Reply' }).click()

    await thread(ann, 'on Monday').getByText('Yes, the office is booked.').waitFor()
    await thread(ann, 'on Monday').getByRole('button', { name: 'React' }).last().click()
    await ann.page.getByRole('menuitem', { name: '🎉' }).click()
    await thread(ben, 'on Monday').getByRole('button', { name: '🎉' }).waitFor()
    await ann.expectAccessibleInLightAndDark('comments')

    await selectsBy(ann, 'on Monday', () =>
      ann.page.locator('.nw-comment').evaluateAll((marks) => {
        marks[0]!.closest<HTMLElement>('.cm-content')!.focus()
        getSelection()!.setBaseAndExtent(marks[0]!, 0, marks.at(-1)!, 1)
      }),
    )
    await ann.page.keyboard.press('Delete')
    await thread(ben, 'which is no longer in the text').waitFor()
    await ann.page.keyboard.press('ControlOrMeta+z')
    for (const person of [ann, ben]) await eventually(async () => expect(await commented(person)).toEqual(['on Monday']))

    await thread(ann, 'on Monday').focus()
    await ann.page.keyboard.press('d')
    for (const person of [ann, ben]) {
      await eventually(async () => expect(await commented(person)).toEqual([]))
      await person.page.getByRole('button', { name: 'One resolved thread' }).waitFor()
      expect(await thread(person, 'on Monday').count()).toBe(0)
    }
  })

  it('come from people who can only read and comment, and a reader sees them without a form', async () => {
    const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
    const title = `Plan ${Date.now()}`
    await ann.writes(title, '# The plan\n\nSee [the plan](https://example.org/the/plan) of **the plan** group.')
    await ann.shares(ben.account, 'can comment')
    await ann.closesDialog()
    await ben.row(title).click()
    await comments(ben, 'group', 'Which group?')
    await eventually(async () => expect(await commented(ann)).toEqual(['group']))
    const highlighted = () => ben.page.evaluate(() => [...(CSS.highlights.get('nw-comments') ?? [])].map(String))
    expect(await highlighted()).toEqual(['group'])

    await ann.page.getByRole('button', { name: 'Share', exact: true }).first().click()
    await ann.page.getByLabel(`Permission of ${ben.account.name}`).selectOption({ label: 'can view' })
    await thread(ben, 'group').waitFor()
    await eventually(async () => expect(await ben.page.getByRole('button', { name: 'Reply' }).count()).toBe(0))
    await ben.page.setViewportSize({ width: 360, height: 740 })
    await ben.expectAccessibleInLightAndDark('comments-phone')
  })

  it('mention somebody, who finds the comment by their inbox', async () => {
    const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
    const title = `Budget ${Date.now()}`
    await ann.writes(title, 'Numbers follow.')
    await ann.shares(ben.account, 'can comment')
    await ann.closesDialog()
    const unread = ben.page.locator('[data-test=unread]')
    await unread.filter({ hasText: '1' }).waitFor()
    await ben.page.getByRole('link', { name: 'Inbox' }).click()
    await ben.page.getByRole('button', { name: 'Mark all as read' }).click()
    await unread.waitFor({ state: 'detached' })

    await ann.page.getByRole('button', { name: 'Comments', exact: true }).click()
    await ann.page.getByRole('button', { name: 'Comment on the note' }).click()
    const field = ann.page.getByRole('textbox', { name: 'Write a comment' })
    await field.pressSequentially('Please check, @be')
    await ann.page.getByRole('option', { name: ben.account.name }).waitFor()
    await ann.expectAccessibleInLightAndDark('mention')
    await ann.page.keyboard.press('Enter')
    expect(await field.textContent()).toBe(`Please check, @${ben.account.name} `)
    await ann.page.getByRole('button', { name: 'Comment', exact: true }).click()
    const begin = Date.now()
    const news = ben.page.locator('[data-test=notification]').filter({ hasText: 'mentioned you' })
    await news.waitFor()
    expect(Date.now() - begin).toBeLessThan(3_000)
    await ben.expectAccessibleInLightAndDark('inbox')
    await news.click()
    await thread(ben, 'Please check').locator('.mention', { hasText: ben.account.name }).waitFor()
    await unread.waitFor({ state: 'detached' })

    await ben.page.getByRole('button', { name: 'More about this note' }).click()
    await ben.page.getByRole('menuitem', { name: 'Notify me of' }).click()
    await ben.page.getByRole('menuitemradio', { name: 'What concerns me', checked: true }).waitFor()
    await ben.expectAccessibleInLightAndDark('notify')
    await ben.page.getByRole('menuitemradio', { name: 'All comments' }).press('Enter')
    await ben.page.getByRole('button', { name: 'More about this note' }).click()
    await ben.page.getByRole('menuitem', { name: 'Notify me of' }).click()
    await ben.page.getByRole('menuitemradio', { name: 'All comments', checked: true }).waitFor()
  })

  it('has links to people and notes in its text, which their other end knows', async () => {
    const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
    await ann.writes('Packing list', 'Tent, stove.')
    await ann.writes('Trip', 'Plans: ')
    await ann.shares(ben.account, 'can view')
    await ann.closesDialog()
    const offer = ann.page.getByRole('option')
    await ann.cursorAfter('Plans: ')
    await ann.page.keyboard.type('[[pack')
    await offer.filter({ hasText: 'Packing list' }).waitFor()
    await ann.expectAccessibleInLightAndDark('note-link')
    await ann.page.keyboard.press('Enter')
    await eventually(async () => expect(await ann.text()).toMatch(/^Plans: \[Packing list\]\(\/n\/[0-9a-f-]{36}\) $/))
    await ann.page.keyboard.type('by @be')
    await offer.filter({ hasText: ben.account.name }).click()
    await ann.sees('Saved')
    await ben.page.locator('[data-test=unread]').filter({ hasText: '2' }).waitFor()

    await ann.page.getByRole('button', { name: 'Read' }).click()
    await ann.page.getByRole('article').getByRole('link', { name: 'Packing list' }).click()
    await eventually(async () => expect(await ann.title.inputValue()).toBe('Packing list'))
    await ann.page.getByRole('button', { name: 'Outline and history' }).click()
    const back = ann.page.getByRole('region', { name: 'Linked from' }).getByRole('link', { name: 'Trip' })
    await back.waitFor()
    await ann.expectAccessibleInLightAndDark('linked-from')
    await back.click()
    await eventually(async () => expect(await ann.title.inputValue()).toBe('Trip'))
  })

  it('wait for the network, and bring somebody in who did not see the note', async () => {
    const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
    await ann.writes('Venue', 'The old mill.')
    await ann.page.getByRole('button', { name: 'Comments', exact: true }).click()
    await ann.page.getByRole('button', { name: 'Comment on the note' }).click()
    const field = ann.page.getByRole('textbox', { name: 'Write a comment' })
    await field.pressSequentially(`Have you been there, @${ben.account.name}`)
    await ann.page.getByRole('option', { name: ben.account.name }).getByText('cannot see this note').click()
    await ann.page.locator('li').filter({ hasText: `${ben.account.name} cannot see this note.` }).getByRole('button', { name: 'Share' }).click()
    await ben.row('Venue').click()

    ann.mayComplain(/ERR_INTERNET_DISCONNECTED|WebSocket/)
    await ann.page.context().setOffline(true)
    await ann.page.getByRole('button', { name: 'Comment', exact: true }).click()
    const waiting = ann.page.getByText('The comment is sent as soon as there is one.')
    await waiting.waitFor()
    await ann.page.getByRole('button', { name: 'Comment on the note' }).click()
    await ann.page.keyboard.type('And the price?')
    await ann.page.keyboard.press('ControlOrMeta+Enter')
    await waiting.nth(1).waitFor()
    await ann.page.getByRole('link', { name: 'Inbox' }).click()
    await ann.page.context().setOffline(false)
    await ben.page.locator('[data-test=unread]').filter({ hasText: '2' }).waitFor()
    await ann.page.getByRole('link', { name: 'Recent' }).click()
    await ann.row('Venue').click()
    await thread(ann, 'Have you been there').waitFor()
    await thread(ann, 'And the price?').getByRole('button', { name: 'More about this comment' }).click()
    await ann.page.getByRole('menuitem', { name: 'Delete' }).click()
    await ann.page.getByRole('dialog', { name: 'Delete this comment?' }).getByRole('button', { name: 'Delete' }).click()
    await thread(ann, 'And the price?').waitFor({ state: 'detached' })
    await ann.page.getByRole('button', { name: 'Comment on the note' }).click({ trial: true })
    expect(await ann.page.getByRole('textbox', { name: 'Write a comment' }).count()).toBe(0)
  })
})
