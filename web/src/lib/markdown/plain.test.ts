// @vitest-environment jsdom
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { excerptOf, oneLine, preview } from './plain'
import { renderMarkdown } from './render'

it.each([
  ['> [!NOTE]\n> Bring a coat', 'Bring a coat'],
  ['> > [!tip]- Weather\n> > cold', 'Weather cold'],
  ['> | a | b |\n> | - | - |\n> | 1 | 2 |', 'a b 1 2'],
  ['| one<br>two<BR/>three |', 'one two three'],
  ['Area $\\pi r^2$ of $n$ circles\n$$\n\\frac{a}{b}\n$$\nend', 'Area … of n circles … end'],
  ['15$-25$, $5 or $6, $PATH:$HOME', '15$-25$, $5 or $6, $PATH:$HOME'],
  ['$10 or US$ 12', '$10 or US$ 12'],
  ['==Due== soon[^1] if a == b, `<br>` and <Enter>', 'Due soon if a == b, <br> and <Enter>'],
  ['<details><summary>More</summary>\n\n<img src="/files/1" width="3">Text', 'More Text'],
  ['# Trip to *Rome*\n\nWe go', 'We go'],
  ['\nTRIP TO ROME\n====\nWe go', 'We go'],
  ['---\nStatus: Done\n---\nPlan\n\n```base\nviews:\n  - type: table', 'Plan'],
  ['Plan\n\n~~~ base\nviews:\n~~~\n\nMore', 'Plan More'],
  ['- 3*4\n- 5*6\n\n2\\*3\\*4, 3~5 or 6~8, a[i](j)', '3*4 5*6 2*3*4, 3~5 or 6~8, a[i](j)'],
  ['```sh\n# all\nls *.a *b* \\_\n```\n`__init__`', '# all ls *.a *b* \\_ __init__'],
  ['Trip to Rome is booked', 'Trip to Rome is booked'],
])('a list shows %j as %j', (body, shown) => {
  expect(preview({ title: 'Trip to Rome', excerpt: excerptOf(body) })).toBe(shown)
})

it('drops only the signs that the reader takes for marks', () => {
  const piece = fc.constantFrom(...'a,b,3, , ,*,**,_,__,~,~~,=,==,`,\\,.,(,注'.split(','))
  fc.assert(
    fc.property(fc.array(piece, { minLength: 5, maxLength: 10 }), (pieces) => {
      const text = `a ${pieces.join('')}`
      expect(oneLine(text)).toBe(renderMarkdown(text).textContent.replace(/\s+/g, ' ').trim())
    }),
    { numRuns: 1_000, seed: 1 },
  )
})

it('leaves the source of diagrams out of a preview, also where that is cut', () => {
  const diagram = '```mermaid\nflowchart LR\n  A --> B'
  expect(preview({ title: '', excerpt: `Before\n${diagram}\n\`\`\`\nAfter\n${diagram}` })).toBe('Before After')
})

it('an excerpt keeps a heading apart from its text', () => {
  expect(preview({ title: 'Rules', excerpt: '## If you are ill\n\nTell your team' })).toBe(
    'If you are ill: Tell your team',
  )
})
