import { describe, expect, it } from 'vitest'
import { eventually, sharedBrowser, type Person } from './world'

const { signedUp } = sharedBrowser({ worker: false })

const box = ({ page }: Person, index: number) => page.getByRole('checkbox').nth(index)

/** Chooses "Show Markdown" in the menu of the open note. */
async function switchMarkdown({ page }: Person): Promise<void> {
  await page.getByRole('button', { name: 'More about this note' }).click()
  await page.getByRole('menuitemcheckbox', { name: 'Show Markdown' }).click()
}

describe('a note that is written', () => {
  it('looks as it will be read, also at the cursor', async () => {
    const ann = await signedUp('Ann')
    const { page } = ann
    await ann.writes('Plan', '## First\n\nSome **bold** words.\n\nThe end')
    const line = page.locator('.cm-line', { hasText: 'Some' })
    await eventually(async () => expect(await line.textContent()).toBe('Some bold words.'))

    await line.getByText('bold').dblclick()
    await page.getByRole('toolbar', { name: 'Format' }).waitFor()
    expect(await line.textContent()).toBe('Some bold words.')

    await switchMarkdown(ann)
    await eventually(async () => expect(await page.locator('.cm-content').innerText()).toContain('**bold**'))
    await page.reload()
    await eventually(async () => expect(await page.locator('.cm-content').innerText()).toContain('**bold**'))
    await switchMarkdown(ann)
    await eventually(async () => expect(await line.textContent()).toBe('Some bold words.'))
  })

  it('has tasks that are ticked by a click, in writing and in reading', async () => {
    const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
    const title = `Errands ${Date.now()}`
    await ann.writes(title, '- [ ] milk\n- [ ] bread')
    await ann.shares(ben.account, 'can edit')
    await ann.closesDialog()
    await ben.opens(title)
    await ben.page.getByRole('button', { name: 'Read', exact: true }).click()

    await box(ann, 0).click()
    await eventually(async () => expect(await box(ben, 0).getAttribute('aria-checked')).toBe('true'))
    await ben.page.getByRole('checkbox', { name: 'bread' }).press(' ')
    await eventually(async () => expect(await ann.text()).toBe('- [x] milk\n- [x] bread'))
    await ben.page.getByRole('checkbox', { name: 'bread' }).and(ben.page.locator(':focus')).waitFor()
  })
})

it('has the end of a line behind its marks, for keys and clicks', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  await ann.writes('Ends', 'First\n\nSome **bold**\n\nA [link](https://example.org)\n\nThe end')
  const press = async (...keys: string[]) => {
    for (const key of keys) await page.keyboard.press(key)
  }
  const text = async (bold: string, link: string) => eventually(async () => expect(await ann.text()).toBe(`First\n\nSome ${bold}\n\nA ${link}\n\nThe end`))
  await press('ControlOrMeta+Home', 'ArrowDown', 'Home', 'End')
  await page.keyboard.type('1')
  await text('**bold**1', '[link](https://example.org)')
  await press('Backspace', 'ControlOrMeta+b')
  await page.keyboard.type('er')
  await press('ArrowRight')
  await page.keyboard.type('!')
  await text('**bolder**!', '[link](https://example.org)')
  const line = (await page.locator('.cm-line', { hasText: 'A link' }).boundingBox())!
  await page.mouse.click(line.x + line.width - 20, line.y + line.height / 2)
  await page.keyboard.type(' 2')
  await text('**bolder**!', '[link](https://example.org) 2')
})

it('finds and replaces in the whole note, also below the screen', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const lines = Array.from({ length: 400 }, (_, line) => `Line ${line}.`)
  await ann.writes('Long', [...lines, 'The **last** words.'].join('\n'))
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.press('ControlOrMeta+f')
  await page.getByRole('textbox', { name: 'Find', exact: true }).fill('LAST')
  await page.keyboard.press('Enter')
  await page.getByRole('search').getByText('1 / 1').waitFor()
  await page.locator('.cm-line', { hasText: 'The last words.' }).waitFor()
  await ann.expectAccessibleInLightAndDark('find')

  await page.getByRole('button', { name: 'Match case' }).click()
  await page.getByText('Not found').waitFor()
  await page.getByRole('button', { name: 'Pattern' }).click()
  await page.getByRole('textbox', { name: 'Find', exact: true }).fill('^Line (\\d+)')
  await page.getByRole('textbox', { name: 'Replace with' }).fill('$1')
  await page.getByRole('button', { name: 'Replace all' }).click()
  await eventually(async () => expect(await ann.text()).toMatch(/^0\\\.\n1\.\n[^L]+The \*\*last\*\* words\.$/))
  await page.keyboard.press('Escape')
  await ann.body.and(page.locator(':focus')).waitFor()
})

describe('a table', () => {
  it('is written by two people at once, each in a cell', async () => {
    const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
    const title = `Shifts ${Date.now()}`
    await ann.writes(title, '| Who | When |\n|--|--|\n| a | b |\n\nThe end')
    await ann.shares(ben.account, 'can edit')
    await ann.closesDialog()
    await ben.opens(title)

    const cell = ({ page }: Person, words: string) => page.getByRole('cell', { name: new RegExp(`^${words}`) }) // not by who else is in it
    await cell(ann, 'a').click()
    await cell(ben, 'b').click()
    const letters = ['nn', ' on ', 'Monday|', 'early']
    await Promise.all([ann, ben].map(async (person) => {
      for (const some of letters) await person.page.keyboard.type(some)
    }))
    const row = '| ann on Monday\\|early | bnn on Monday\\|early |'
    for (const person of [ann, ben]) await eventually(async () => expect(await person.text()).toBe(`| Who | When |\n|--|--|\n${row}\n\nThe end`))

    await ann.page.getByRole('toolbar', { name: 'Table' }).getByRole('button', { name: 'Column' }).click()
    await ann.page.getByRole('menuitem', { name: 'Add a column' }).click()
    await ann.page.keyboard.type('c')
    await ann.page.keyboard.press('Tab')
    await ann.page.keyboard.type('d')
    await ann.expectAccessibleInLightAndDark('table')
    // A person's undo leaves the other's words.
    const without = '| a | bnn on Monday\\|early |'
    await eventually(async () => {
      if (!(await ann.text()).includes(without)) await ann.page.keyboard.press('ControlOrMeta+z')
      expect(await ann.text()).toContain(without)
    })
    await eventually(async () => expect(await ben.text()).toContain(without))
    await cell(ben, 'bnn').waitFor()
  })

  it('takes what an input method composes, also in an empty cell', async () => {
    const ann = await signedUp('Ann')
    const { page } = ann
    await ann.writes('Table', '| a | b |\n|--|--|\n|  |  |\n\nThe end')
    const keyboard = await page.context().newCDPSession(page)
    for (const cell of [2, 3]) {
      await page.locator('.nw-cell').nth(cell).click()
      for (const text of ['に', 'にほ', 'にほん']) await keyboard.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length })
      await keyboard.send('Input.insertText', { text: '日本' })
    }
    await eventually(async () => expect(await ann.text()).toBe('| a | b |\n|--|--|\n| 日本 | 日本 |\n\nThe end'))
  })

  it('that ends the note has a line below it, which is in the text once somebody writes there', async () => {
    const ann = await signedUp('Ann')
    const { page } = ann
    const table = '| a | b |\n|--|--|\n| c | d |'
    await ann.writes('Table', table)
    const below = page.getByRole('textbox', { name: 'Line below the table' })
    await page.locator('.nw-cell', { hasText: 'a' }).click()
    await page.keyboard.press('ArrowDown')
    expect(await below.and(page.locator(':focus')).count()).toBe(0)
    await page.keyboard.press('ArrowDown')
    await below.and(page.locator(':focus')).waitFor()
    await ann.expectAccessibleInLightAndDark('below-table')
    await page.keyboard.press('ArrowUp')
    await ann.body.and(page.locator(':focus')).waitFor()
    expect(await ann.text()).toBe(table)

    const area = (await ann.body.boundingBox())!
    await page.mouse.click(area.x + 50, area.y + area.height - 20)
    await page.keyboard.type('The end')
    await eventually(async () => expect(await ann.text()).toBe(`${table}\n\nThe end`))
    expect(await below.count()).toBe(0)
  })

  it('is a table for screen readers, too', async () => {
    const ann = await signedUp('Ann')
    await ann.writes('Table', 'Before\n\n| Who | When |\n|--|--|\n| Mia | **now** |\n\nThe end')
    await eventually(async () =>
      expect(await ann.body.ariaSnapshot()).toContain(['- table:', '  - row "Who When":', '    - columnheader "Who"', '    - columnheader "When"', '  - row "Mia now":', '    - cell "Mia"', '    - cell "now"'].map((line) => `  ${line}`).join('\n')),
    )
  })

  it('keeps cells in place: a click in a cell and the arrow keys stay in its column', async () => {
    const ann = await signedUp('Ann')
    const long = 'a long text that needs more than one line in its cell, '.repeat(6)
    await ann.writes('Table', `| One | Two |\n|--|--|\n| x | ${long}|\n| y | end |`)
    await ann.page.locator('.nw-cell', { hasText: 'end' }).click()
    await ann.page.keyboard.press('ArrowUp')
    await ann.page.keyboard.press('ArrowUp')
    await ann.page.keyboard.type('#')
    expect(await ann.text()).toMatch(/\| x \| a long .*#.*\|\n/)
    expect(await ann.page.locator('.nw-cell').evaluateAll((cells) => new Set(cells.map((cell) => cell.getBoundingClientRect().left)).size)).toBe(2)
  })
})

it('has links to its headings, which stay in the tab', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const filler = 'Some words.\n\n'.repeat(60)
  await ann.writes('Long', `[down](#schluß-und-ende) [up](#中文)\n\n# 中文\n\n${filler}# Schluß und Ende\n\n${filler}`)
  const top = (heading: string) => page.locator('.cm-content, article.prose').getByText(heading, { exact: true }).evaluate((element) => element.getBoundingClientRect().top)
  const isAtTop = async (heading: string) => eventually(async () => expect(Math.abs((await top(heading)) - 140)).toBeLessThan(60))

  await page.getByRole('button', { name: 'Read', exact: true }).click()
  const article = page.getByRole('article', { name: 'Text of the note' })
  await article.getByRole('link', { name: 'down' }).click()
  await isAtTop('Schluß und Ende')
  await page.goBack()
  await article.getByRole('link', { name: 'up' }).click()
  await isAtTop('中文')
  expect(page.context().pages()).toHaveLength(1)

  // The link of a heading opens the note there, also for writing.
  await article.getByRole('heading', { name: 'Schluß und Ende' }).getByRole('link').click()
  expect(decodeURIComponent(page.url())).toMatch(/#schluß-und-ende$/)
  await page.reload()
  await ann.body.waitFor()
  await isAtTop('Schluß und Ende')
  await page.getByRole('button', { name: 'Outline and history' }).click()
  await page.getByRole('tabpanel').getByRole('link', { name: '中文' }).click()
  await isAtTop('中文')
})

it('prints the note alone, as it reads, while it is written', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const rows = Array.from({ length: 300 }, (_, row) => `| ${row} | **b** |`).join('\n')
  await ann.writes('On paper', `| Number | Word |\n|--|--|\n${rows}`)
  await page.evaluate(() => {
    addEventListener('beforeprint', () => {
      document.documentElement.dataset.printed = [...document.body.children].filter((part) => part.matches('.on-paper')).map((part) => `${part.querySelector('h1')?.textContent}: ${part.querySelectorAll('tr').length} rows`).join()
    })
  })
  await page.pdf()
  expect(await page.evaluate(() => document.documentElement.dataset.printed)).toBe('On paper: 301 rows')
  expect(await page.locator('.on-paper').count()).toBe(0)
  await page.emulateMedia({ media: 'print' })
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
  expect(await page.locator('body > :visible').evaluateAll((parts) => parts.map(({ className }) => className))).toEqual(['on-paper'])
  await page.evaluate(() => dispatchEvent(new Event('afterprint')))
})

it('is written by somebody who knows no Markdown: heading, task, table, link and picture by mouse', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const add = async (block: string) => {
    await button('Add a block').click()
    await page.getByRole('option', { name: block, exact: true }).click()
  }
  await ann.writes('Party', '')
  await add('Heading')
  await page.keyboard.type('Who brings what')
  await page.keyboard.press('Enter')
  await add('Task')
  await page.keyboard.type('Ask Ben')
  await page.getByRole('checkbox', { name: 'Done' }).click()
  await page.keyboard.press('Enter')
  await page.keyboard.press('Enter')
  await add('Table')
  for (const words of ['Who', 'What', 'When', 'Ann', 'Cake']) {
    await page.keyboard.type(words)
    await page.keyboard.press('Tab')
  }
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.type('See the map')
  const line = page.locator('.cm-content').getByText('See the map')
  const width = await line.evaluate((element) => {
    const text = document.createRange()
    text.selectNodeContents(element)
    return text.getBoundingClientRect().width
  })
  await line.dblclick({ position: { x: width - 10, y: 8 } }) // the last word
  await button('Link').click()
  await page.getByRole('textbox', { name: 'Address' }).fill('example.org/map')
  await page.keyboard.press('Enter')
  await page.keyboard.press('Enter')
  await add('Picture from the web')
  await page.getByRole('textbox', { name: 'Address' }).fill('https://example.org/cake.png')
  await page.keyboard.press('Enter')
  const table = '| Who | What | When |\n| --- | --- | --- |\n| Ann | Cake |  |\n|  |  |  |'
  const below = 'See the [map](https://example.org/map)\n\n![](https://example.org/cake.png)'
  const text = `## Who brings what\n- [x] Ask Ben\n\n${table}\n\n${below}`
  await eventually(async () => expect(await ann.text()).toBe(text))
  await ann.expectAccessibleInLightAndDark('by-mouse')
})

it('aligns a formula, keeps the size of one with a tag, and lets a wide one scroll', async () => {
  const ann = await signedUp('Ann')
  const formulas = [
    String.raw`\begin{aligned} a+b+c&=1\\ x&=2+3+4+5 \end{aligned}`,
    String.raw`\frac{1}{i}`,
    String.raw`\frac{1}{i} \tag{1}`,
    [...'abcdefghijklmnopqrst'].join('+'),
  ]
  await ann.writes('Formulas', `${formulas.map((tex) => `$$\n${tex}\n$$\n\n`).join('')}End`)
  await ann.page.setViewportSize({ width: 390, height: 740 })
  await ann.body.locator('math').nth(3).waitFor()
  await ann.screenshot('formulas-phone')
  const [upper, lower] = await ann.body.locator('mo', { hasText: '=' }).all()
  expect((await upper!.boundingBox())!.x).toBeCloseTo((await lower!.boundingBox())!.x, 0)
  const [plain, tagged] = await ann.body.locator('mfrac').all()
  expect((await tagged!.boundingBox())!.height).toBeCloseTo((await plain!.boundingBox())!.height, 0)
  expect((await ann.body.boundingBox())!.width).toBeLessThan(390)
})

it('draws code, formulas and boxes in writing and in reading, as the content policy allows', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  await ann.writes('Drawn', '```js\nlet a = 1\n```\n\n$\\frac{a}{b}$\n\nSo:\n$$\n\\sqrt{c}\n$$\n\n> [!TIP]\n> Look[^1]\n\n[^1]: there')
  await page.locator('.cm-content math msqrt').waitFor()
  await page.locator('.cm-content math mfrac').waitFor()
  await page.locator('.cm-content .tok-keyword', { hasText: 'let' }).waitFor()
  await page.locator('.cm-line', { hasText: /^Look1$/ }).waitFor()
  await page.locator('.cm-line', { hasText: /^1\.there$/ }).waitFor()
  await ann.expectAccessibleInLightAndDark('drawn')
  await page.getByRole('button', { name: 'Read', exact: true }).click()
  const article = page.getByRole('article', { name: 'Text of the note' })
  await article.locator('math msqrt').waitFor()
  await article.locator('.tok-keyword', { hasText: 'let' }).waitFor()
  await article.getByText('Tip').waitFor()
  await article.getByRole('link', { name: '1', exact: true }).click()
  await ann.expectAccessibleInLightAndDark('drawn-reading')
})
