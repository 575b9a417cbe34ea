// @vitest-environment jsdom
import { createRequire } from 'node:module'
import { forceParsing } from '@codemirror/language'
import { describe, expect, it } from 'vitest'
import { renderMarkdown } from '@/lib/markdown/render'
import { createEditor } from '../editor'

const { tests } = createRequire(import.meta.url)('commonmark-spec') as { tests: { markdown: string; number: number }[] }

const withoutSpaces = (text: string) => text.replace(/\s/g, '')

/** What Write draws while the cursor is elsewhere. */
function drawn(text: string): Element {
  const view = createEditor(document.body, { text, label: '', describedBy: '', placeholder: '', nonce: '', typed: () => undefined, moved: () => undefined })
  forceParsing(view, text.length, 10_000)
  const page = view.contentDOM.cloneNode(true) as Element
  view.destroy()
  return page
}

/** The characters in Write. */
function written(text: string): string {
  const page = drawn(text)
  for (const tool of page.querySelectorAll('.nw-code-tools, .nw-bullet, .nw-definition, button')) tool.remove()
  return withoutSpaces(page.textContent).replace(/(?<=\d)\)/g, '.')
}

/** The characters in Read, with the numbers that the browser gives to items. */
function read(text: string): string {
  const page = renderMarkdown(text)
  for (const list of page.querySelectorAll('ol')) {
    let number = list.start - 1
    for (const item of list.children) item.prepend(`${(number = Number(item.getAttribute('value') ?? number + 1))}.`)
  }
  return withoutSpaces(page.textContent).replace(/(?<=\d)\)/g, '.')
}

describe('Write shows what Read shows', () => {
  /** References with marks in their label, or three labels in a row: Write shows other marks. It also shows `[]()`. */
  const different = [194, 487, 545, 564, 569, 571, 573, 576]

  it('in the examples of CommonMark', { timeout: 120_000 }, () => {
    const examples = tests.map(({ number, markdown }) => ({ number, text: markdown.replaceAll('→', '\t') }))
    const found = examples.filter(({ text }) => written(text) !== read(text))
    expect(found.map(({ number }) => number), found.map(({ number, text }) => JSON.stringify([number, text, written(text), read(text)])).join('\n')).toEqual(different)
  })

  it.each([
    // Plain text stays.
    '15$-25$', '$PATH:$HOME', '$5 and $6', '${a}${b}', '$(CC)/$(LD)', 'US$5 or CA$7', '$ or $$ or $$$', 'in ($) and ($)', '$a/$b', '"$" and "$"',
    'x==1 && y==2', 'a == b == c', 'a[0]==b and f()==c', '====', 'abc== def==',
    'the <details> tag', '<img>', '<img src="javascript:x">', '<b>a</b> <!-- b -->', '[a][b] [c]', '[a](b)', '[todo]: later', '[1]: https://x.example/a', '[^a]: b c',
    'https://x.example/a%20b%C3%A4', 'https://xn--bcher-kva.example', '2019. a\n2024. b', '3. a\n2. b\n1. c', 'H~2~O', '&nope; & b',
  ])('and both show %j as it was typed', (text) => {
    expect([written(text), read(text)]).toEqual([withoutSpaces(text), withoutSpaces(text)])
  })

  it.each([
    // The extensions of GitHub.
    ['| a | b |\n| :-: | -: |\n| c |\n| d | e | f | g', 'abcdefg'],
    ['a | b\n--- | ---\nc | d\ne\n\nf', 'abcdef'],
    ['| a\\|b |\n| - |\n| `c\\|d` **\\|** |', 'a|bc|d|'],
    ['| a | b |\n| - |\n| c |', '|a|b||-||c|'],
    ['| a |\n| - |\n> b', 'ab'],
    ['| a | b |\n| - | - |\n|| c |\n| `d | e` |\n| [f](https://x.example/a_(b) "g") | h<br>&lt; |', 'abc`de`fh<'],
    ['- a\n\n  | b |\n  | - |\n  | c | d |\n> | e |\n> | - |\n> | f | g |', 'abcdefg'],
    ['- [x] a\n  - [ ] b\n- [y] c', 'ab[y]c'],
    ['~~a~~ ~b~ ~~c\n\nd~~', 'a~b~~~cd~~'],
    ['a ~~~b~~~ ~~c~', 'a~b~~~c~'],
    ['www.x.example a@x.example. (https://x.example/a_(b))', 'www.x.examplea@x.example.(https://x.example/a_(b))'],
    // Ours.
    ['[a](<https://x.example/b c> "d\ne") [f]() [![g](/files/1)](https://x.example)', 'afg'],
    ['[a][1] [B] [b][]\n\n[1]: https://x.example\n[b]: /c', 'aBb'],
    ['1. a\n1. b\n1. c', '1.a2.b3.c'],
    ['$a$, ($b_n$) and $$c$$', 'a,(b_n)andc'],
    ['==a *b*== (==c==)', 'ab(c)'],
    ['> [!tip] A *b*\n> c\n\n> [!FAQ]-\n> d\n\n> [!my-kind]+ e', 'AbcFaqde'],
    ['<details>\n<summary>A *b*</summary>\nc\n</details>\n<details open><summary><b>D</b></summary>e</details>', 'AbcDe'],
    ['a <img width=30 alt=\'b\' src="/files/1" />', 'ab'],
  ])('in %j', (text, want) => {
    expect([written(text), read(text)]).toEqual([want, want])
  })
})

describe('a block has the direction of its text, in Write and in Read', () => {
  it.each([
    ['| שם | b |\n| - | - |\n| c | d |', '.nw-table[dir=rtl] .nw-row[dir=rtl]:last-child', 'table[dir=rtl]'],
    ['| a | שם |\n| - | - |\n| שם | d |', '.nw-table[dir=ltr] .nw-row[dir=ltr]:last-child', 'table[dir=ltr]'],
    ['> ציטוט\n> a', '.nw-quote-rtl + .nw-quote-rtl', 'blockquote[dir=rtl]'],
    ['> [!tip]\n> ציטוט', '.nw-callout.nw-quote-rtl', '.callout[dir=rtl]'],
    ['> ציטוט\n> > a', '.nw-quoted[dir=rtl] > .nw-quote-rtl', 'blockquote[dir=rtl] > blockquote'],
    ['```\n// הערה\n```', '.nw-code[dir=ltr] + .nw-code[dir=ltr]', 'pre:not([dir])'],
  ])('in %j', (text, inWrite, inRead) => {
    expect([drawn(text).querySelector(inWrite), renderMarkdown(text).querySelector(inRead)]).not.toContain(null)
  })
})

describe('a quote stays inside the quote around it, in Write and in Read', () => {
  it.each([
    ['> a\n> > b', '.nw-quoted > .nw-quote', 'blockquote > blockquote'],
    ['> > > a', '.nw-quoted > .nw-quoted > .nw-quote', 'blockquote > blockquote > blockquote'],
    ['> [!tip]\n> > [!warning]', '.nw-callout-tip > .nw-callout-warning', '.callout-tip > .callout-warning'],
    ['> [!tip]\n> > > a', '.nw-callout-tip > .nw-quoted > .nw-quote', '.callout-tip > blockquote > blockquote'],
    ['> [!tip]\n> > | a |\n> > | - |', '.nw-callout-tip > .nw-table.nw-quoted', '.callout-tip > blockquote > table'],
  ])('in %j', (text, inWrite, inRead) => {
    expect([drawn(text).querySelector(inWrite), renderMarkdown(text).querySelector(inRead)]).not.toContain(null)
  })
})
