import { expect, it } from 'vitest'
import { excerptOf, preview } from './plain'

it.each([
  ['> [!NOTE]\n> Bring a coat', 'Bring a coat'],
  ['> > [!tip]- Weather\n> > cold', 'Weather cold'],
  ['| one<br>two<BR/>three |', 'one two three'],
  ['Area $\\pi r^2$ of $n$ circles\n$$\n\\frac{a}{b}\n$$\nend', 'Area … of n circles … end'],
  ['15$-25$, $5 or $6, $PATH:$HOME', '15$-25$, $5 or $6, $PATH:$HOME'],
  ['==Due== soon[^1] if a == b, `<br>` and <Enter>', 'Due soon if a == b, <br> and <Enter>'],
  ['<details><summary>More</summary>\n\n<img src="/files/1" width="3">Text', 'More Text'],
  ['# Trip to *Rome*\n\nWe go', 'We go'],
  ['\nTRIP TO ROME\n====\nWe go', 'We go'],
  ['---\nStatus: Done\n---\nPlan\n\n```base\nviews:\n  - type: table', 'Plan'],
  ['Plan\n\n~~~ base\nviews:\n~~~\n\nMore', 'Plan More'],
  ['Trip to Rome is booked', 'Trip to Rome is booked'],
])('a list shows %j as %j', (body, shown) => {
  expect(preview({ title: 'Trip to Rome', excerpt: excerptOf(body) })).toBe(shown)
})
