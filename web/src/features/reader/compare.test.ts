// @vitest-environment jsdom
import { expect, it } from 'vitest'
import { renderMarkdown } from '@/lib/markdown/render'
import { compared } from './compare'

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
