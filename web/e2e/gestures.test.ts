// What you see is what you edit, with the browser's own keys, clipboard, pointer and input method.
// The rules are tested in src/features/editor.
import { expect, it } from 'vitest'
import { composes, hasText, lineOf, press, watchMarks } from './editing'
import { picture } from './picture'
import { eventually, newAccount, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

it('the notes of a meeting are written and reordered, and no mark ever shows', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const type = (text: string) => page.keyboard.type(text)
  const add = async (block: string) => {
    await page.getByRole('button', { name: 'Add a block' }).click()
    await page.getByRole('option', { name: block, exact: true }).click()
  }
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await ann.writes('Meeting', '')
  const marksSeen = await watchMarks(page)
  await add('Heading')
  await type('Agenda\n')
  await add('Numbered list')
  await type('Budget\n')
  await press(ann, 'Tab')
  await type('Travel\n\nHiring\n\nWe are ')
  await press(ann, 'ControlOrMeta+b')
  await type('very late')
  await press(ann, 'ControlOrMeta+b')
  await type(', see the plan')
  await press(ann, 'ControlOrMeta+Shift+ArrowLeft', 'ControlOrMeta+k')
  await page.getByRole('textbox', { name: 'Address' }).fill('example.org')
  await press(ann, 'Enter', 'Enter')
  await add('Callout')
  await type('Be short\n\n')
  await add('Code')
  await type('make up\n\n\n')
  await add('Foldable section')
  await type('Details\nNone\n\n\n')
  await add('Divider')
  await add('Heading')
  await type('Actions\n')
  await add('Task')
  await type('Call /due')
  await page.getByRole('option', { name: 'Due date' }).click()
  await page.getByRole('dialog').waitFor()
  await ann.closesDialog()
  await ann.body.and(page.locator(':focus')).waitFor()
  await type('Ben\nPay')

  const agenda = [
    '## Agenda\n1. Budget\n   1. Travel\n2. Hiring',
    'We are **very late**, see the [plan](https://example.org)',
    '> [!tip]\n> Be short',
    '```\nmake up\n```\n<details>\n<summary>Details</summary>\nNone\n</details>',
    '---\n',
  ].join('\n\n')
  const actions = '## Actions\n- [ ] Call Ben\n- [ ] Pay'
  await hasText(ann, agenda + actions)
  await ann.expectAccessibleInLightAndDark('gestures-meeting')

  await press(ann, 'ArrowUp', 'ArrowUp', 'Home', 'ControlOrMeta+Shift+End', 'ControlOrMeta+x')
  await press(ann, 'ControlOrMeta+Home', 'ControlOrMeta+v')
  await hasText(ann, `${actions}\n\n${agenda}`)

  // The arrow keys pass every wall in both directions.
  await press(ann, ...Array<string>(24).fill('ArrowDown'))
  await type('End')
  await press(ann, ...Array<string>(24).fill('ArrowUp'), 'Home')
  await type('Our ')
  await hasText(ann, `${actions.replace('Actions', 'Our Actions')}\n\n${agenda}End`)
  expect(await marksSeen()).toEqual([])
})

it('an input method replaces a selection across marks, and writes at the start of an item', async () => {
  const ann = await signedUp('Ann')
  const input = await ann.page.context().newCDPSession(ann.page)
  async function compose(): Promise<void> {
    for (const text of ['c', 'ch', 'cha']) {
      await input.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length })
    }
    await input.send('Input.insertText', { text: '茶' })
  }
  await ann.writes('Tea', '- [ ] **green** leaves')
  await ann.cursorAfter('gre')
  await press(ann, ...Array<string>(5).fill('Shift+ArrowRight'))
  await compose()
  await hasText(ann, '- [ ] **gre茶**aves')
  await press(ann, 'Home')
  await compose()
  await hasText(ann, '- [ ] 茶**gre茶**aves')
})

it('a picture is selected by a click, resized, described and deleted', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  await ann.writes('Map', 'The way')
  await page.locator('input[type=file]').setInputFiles(await picture(ann, 'map.png'))
  const image = page.locator('[data-test=note-scroll] .picture img')
  await image.click()
  const handle = (await page.locator('.nw-resize-right').boundingBox())!
  await page.mouse.move(handle.x + 10, handle.y + 20)
  await page.mouse.down()
  await page.mouse.move(handle.x + 10 - 340, handle.y + 20, { steps: 3 })
  await page.mouse.up()
  await eventually(async () => expect(await ann.text()).toMatch(/<img src="\/files\/\S+" alt="map.png" width="300">/))
  await ann.expectAccessibleInLightAndDark('gestures-picture')
  expect(await ann.body.innerText()).not.toContain('/files/')
  await page.getByRole('textbox', { name: 'Description' }).fill('To the "office"')
  await press(ann, 'Enter')

  await page.getByRole('button', { name: 'Read', exact: true }).click()
  const inReader = page.getByRole('article').getByRole('img', { name: 'To the "office"' })
  await eventually(async () => expect((await inReader.boundingBox())!.width).toBe(300))
  await page.getByRole('button', { name: 'Write', exact: true }).click()
  await ann.body.locator('img[alt*=office]').click()
  await press(ann, 'Backspace')
  await hasText(ann, 'The way\n\n\n')
})

it('on a phone, the first tap lands where it is, and the bar has what the keyboard lacks', async () => {
  const ann = await at(newAccount('Ann'), { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
  const { page } = ann
  const tap = (name: string) => page.getByRole('toolbar').getByRole('button', { name, exact: true }).tap()
  await ann.signsUpByAPI()
  const above = 'One\n\nTwo\n\nThree\n\nFour\n\n'
  await ann.writes('Errands', `${above}Five\n\nSix`)
  await page.reload()
  await lineOf(ann, 'Five').tap()
  await page.keyboard.type('!')
  await hasText(ann, `${above}Five!\n\nSix`)

  await tap('Task')
  await composes(ann, '\nCall')
  await tap('Indent')
  await hasText(ann, `${above}- [ ] Five!\n  - [ ] Call\n\nSix`)
  await tap('Undo')
  await hasText(ann, `${above}- [ ] Five!\n- [ ] Call\n\nSix`)
  await tap('Mention')
  await page.getByRole('option', { name: ann.account.name }).tap()
  await tap('Due date')
  await page.getByRole('button', { name: 'Tomorrow' }).tap()
  await eventually(async () => expect(await ann.text()).toMatch(/- \[ \] Call \[@.*\) 📅 [\d-]{10}\n/))
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  await ann.expectAccessibleInLightAndDark('gestures-phone')
})

it('on Android, composed words get their formats, and signs stay text', async () => {
  const ann = await at(newAccount('Ann'), { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
  const bold = ann.page.getByRole('toolbar').getByRole('button', { name: 'Bold', exact: true })
  await ann.signsUpByAPI()
  await ann.writes('Errands', 'Buy ')
  const marksSeen = await watchMarks(ann.page)
  await bold.tap()
  await composes(ann, 'very fresh', true)
  await bold.tap()
  await composes(ann, ' today')
  await hasText(ann, 'Buy **very fresh** today')
  await ann.cursorAfter('fresh')
  await composes(ann, 'er milk ')
  await hasText(ann, 'Buy **very fresher milk**  today')
  expect(await marksSeen()).toEqual([])

  await ann.cursorAfter('today')
  await composes(ann, '\n- a*b*c *now*')
  const text = 'Buy **very fresher milk**  today\n\n- a\\*b\\*c *now*'
  await hasText(ann, text)
  const forKeyboard = ann.body.evaluate((body) => (body as { editContext?: { text: string } }).editContext?.text)
  expect(await forKeyboard).toBe(text)
})
