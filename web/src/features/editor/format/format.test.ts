// @vitest-environment jsdom
import { EditorSelection, EditorState, type Transaction } from '@codemirror/state'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { renderMarkdown } from '@/lib/markdown/render'
import { noteLanguage } from '@/lib/markdown/syntax'
import { size } from '@/testing/size'
import { formats } from '../marks/pieces'
import { toggleFormat } from './toggle'

const tags = { bold: 'strong', italic: 'em', struck: 's', highlighted: 'mark', code: 'code' } as const
type Format = keyof typeof tags

/** An editor whose selection is between « and », or whose cursor is at ‸. */
function editor(marked: string) {
  const from = marked.search(/[«‸]/)
  const selection = EditorSelection.single(Math.max(0, from), Math.max(0, from, marked.indexOf('»') - 1))
  const view = {
    state: EditorState.create({ doc: marked.replace(/[«»‸]/g, ''), selection, extensions: noteLanguage }),
    dispatch: (tr: Transaction) => void (view.state = tr.state),
    text: () => view.state.doc.toString(),
    toggle: (format: Format) => toggleFormat(formats[format])(view),
  }
  return view
}

/** Each character that a reader sees, without spaces, and the elements around it. */
function read(source: string): { sign: string; around: string[] }[] {
  const walk = (node: Node, around: string[]): ReturnType<typeof read> =>
    node.nodeType === Node.TEXT_NODE
      ? [...node.textContent!.replace(/\s/g, '')].map((sign) => ({ sign, around }))
      : [...node.childNodes].flatMap((child) => walk(child, [...new Set([...around, node.nodeName.toLowerCase()])].sort()))
  return walk(renderMarkdown(source), [])
}

describe('a selection', () => {
  it.each<[string, Format[], string]>([
    ['«- tea\n- rice»', ['bold'], '- **tea**\n- **rice**'],
    ['«warm »soup', ['bold'], '**warm** soup'],
    ['«a»', ['bold', 'italic', 'bold'], '*a*'],
    ['«# a\n> b\n> c\n\n- [ ] d»', ['italic'], '# *a*\n> *b*\n> *c*\n\n- [ ] *d*'],
    ['| «a | b» |\n| - | - |', ['struck'], '| ~~a~~ | ~~b~~ |\n| - | - |'],
    ['**a «b» c**', ['bold'], '**a** b **c**'],
    ['**a «b** c» _d_', ['bold'], '**a b c** *d*'],
    ['_a_ b «c»', ['bold'], '_a_ b **c**'],
    ['a«(b)»c', ['bold'], 'a(**b**)c'],
    ['[a «b](https://x.example) c»', ['bold'], '[a **b**](https://x.example) **c**'],
    ['«a\n```\nb\n```\nc»', ['bold'], '**a**\n```\nb\n```\n**c**'],
    ['«a`b»', ['code'], '``a`b``'],
    ['`«*a*»`', ['code'], '\\*a\\*'],
    ['**«1. a»**', ['bold'], '1\\. a'],
    ['**«# a»**', ['bold'], '\\# a'],
    ['«> [!tip] a»', ['highlighted'], '> [!tip] ==a=='],
    ['https://x.«example»/a', ['bold'], '**https://x.example/a**'],
  ])('%j with %j is %j', (before, keys, after) => {
    const view = editor(before)
    keys.forEach(view.toggle)
    expect(view.text()).toBe(after)
  })

  // Each letter of the text is another one, so that the page tells which were selected.
  const word = fc.constantFrom('##', '###', '##,', '(##)', '#.#', '"##"', '**##**', '*## ##*', '~~##~~', '`##`', '[## #](/0)', '**# *##* #**', '#\\*#', '#*', '🙂#')
  const line = fc.tuple(fc.constantFrom('', '', '- ', '1. ', '> ', '- [ ] ', '\n', '=. '), fc.array(word, { minLength: 1, maxLength: 4 }))
  const format = fc.constantFrom(...(Object.keys(tags) as Format[]))

  it('gets any format anywhere, the rest reads as before, and the same key takes it off', { timeout: 120_000 }, () => {
    fc.assert(
      fc.property(fc.array(line, { minLength: 1, maxLength: 3 }), fc.array(fc.tuple(fc.nat(), fc.nat(), format), { minLength: 1, maxLength: 3 }), (lines, steps) => {
        let letter = 0x100
        const view = editor(lines.map(([start, words]) => start + words.join(' ')).join('\n').replace(/#/g, () => String.fromCharCode(letter++)).replaceAll('=. ', '## '))
        for (const [a, b, name] of steps) {
          const places = [...view.text().matchAll(/[^]|$/gu)].map(({ index }) => index)
          const [from, to] = [places[a % places.length]!, places[b % places.length]!].sort((x, y) => x - y) as [number, number]
          const chosen = new Set(view.text().slice(from, to).match(/[\u0100-\u0200]/g))
          if (!chosen.size) continue
          // Where Markdown cannot format a part of a word, the word changes as a whole.
          const near = new Set(/\S*$/.exec(view.text().slice(0, from))![0] + /^\S*/.exec(view.text().slice(to))![0])
          view.dispatch(view.state.update({ selection: { anchor: from, head: to } }))
          let isOn = read(view.text()).every(({ sign, around }) => !chosen.has(sign) || around.includes(tags[name]))
          for (let press = 0; press < 3; press++) {
            const [source, before] = [view.text(), read(view.text())]
            view.toggle(name)
            isOn = !isOn
            const after = read(view.text())
            const story = `${name} on ${[...chosen].join('')} of ${JSON.stringify(source)} gave ${JSON.stringify(view.text())}`
            expect(after.map(({ sign }) => sign).join(''), story).toBe(before.map(({ sign }) => sign).join(''))
            for (const [at, { sign, around }] of after.entries()) {
              if (chosen.has(sign)) expect(around.includes(tags[name]), story).toBe(isOn)
              else if (/\p{L}/u.test(sign) && !near.has(sign)) expect(around, story).toEqual(before[at]!.around)
            }
          }
        }
      }),
      { numRuns: size(15, 60), seed: 1 },
    )
  })
})
