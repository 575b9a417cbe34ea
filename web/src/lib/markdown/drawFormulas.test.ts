// @vitest-environment jsdom
import { expect, it } from 'vitest'
import { drawFormula } from './drawFormulas'

function drawn(tex: string): Element {
  const holder = document.createElement('span')
  drawFormula(holder, tex, false)
  return holder.querySelector('semantics')!.firstElementChild!
}

it.each([
  [String.raw`\mathbb{RA} R`, 'ℝ𝔸R'],
  [String.raw`\mathcal{LF} \mathscr{A}`, 'ℒℱ𝒜'],
  [String.raw`\mathfrak{gH}`, '𝔤ℌ'],
])('writes %s in the letters of its alphabet', (tex, letters) => {
  expect(drawn(tex).textContent).toBe(letters)
})

it('marks what is struck out or boxed for the style sheet', () => {
  const marked = [...drawn(String.raw`\boxed{a \cancel{b}}`).querySelectorAll('[data-notation]')]
  expect(marked.map((one) => [one.getAttribute('data-notation'), one.textContent])).toEqual([
    ['box', 'ab'],
    ['updiagonalstrike', 'b'],
  ])
})
