// @vitest-environment jsdom
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { renderMarkdown } from '@/lib/markdown/render'
import { compared, differenceIn } from './compare'

/** The text, with `+(added)` and `-(deleted)`. */
function shown(node: Node): string {
  if (node.nodeType === Node.TEXT_NODE) return node.textContent!.replaceAll('\n', '')
  const inside = [...node.childNodes].map(shown).join('')
  if (!(node instanceof Element)) return inside
  return node.matches('ins, .added') ? `+(${inside})` : node.matches('del, .deleted') ? `-(${inside})` : inside
}

it.each([
  ['It costs **40** euros.', 'It costs **45** euros now.', 'It costs -(40)+(45) euros+( now).'],
  ['a b\n\nold text\n\nc d', 'new\n\na b\n\nc d e', '+(new)a b-(old text)c d+( e)'],
  ['- tea\n- brown rice', '- milk\n- tea\n- white rice', '+(milk)tea-(brown)+(white) rice'],
  ['| a | b |\n| - | - |\n| c | 1 |', '| a | b |\n| - | - |\n| c | 2 |\n| d | 3 |', 'abc-(1)+(2)+(d3)'],
  ['- [ ] a', '- [x] a', '-(a)+(a)'],
  ['a b', 'a *b*', 'a -(b)+(b)'],
  ['[a](https://x.example)', '[a](https://y.example)', '-(a)+(a)'],
  ['```\nlet a = 1\n```', '```\nlet a = 2\n```', 'let a = -(1)+(2)'],
  ['* __a__', '- **a**', 'a'],
  ['', 'a', '+(a)'],
])('compares %j with %j as they read', (earlier, later, want) => {
  expect(shown(compared(renderMarkdown(earlier), renderMarkdown(later)))).toBe(want)
})

it('finds no difference only if the texts look the same', () => {
  const lines = 'a,a b,ab,*a*,_a_,,# a,- a,  - a,- [ ] a,- [x] a,2. a,> a,---,```,|a|\n|-|,|b|,$a$,![](/files/1)'
  const line = fc.constantFrom(...lines.split(','))
  const lookOf = (text: string) => [...renderMarkdown(text).children].map(({ outerHTML }) => outerHTML).join('')
  fc.assert(
    fc.property(fc.array(line, { maxLength: 4 }), fc.nat(4), fc.nat(1), line, (all, at, deleted, added) => {
      const [earlier, later] = [all.join('\n'), [...all.slice(0, at), added, ...all.slice(at + deleted)].join('\n')]
      const blocks = [...compared(renderMarkdown(earlier), renderMarkdown(later)).children]
      expect(blocks.some(differenceIn)).toBe(lookOf(earlier) !== lookOf(later))
    }),
    { numRuns: 200, seed: 1 },
  )
})
