import * as fc from 'fast-check'

/** In these patterns, each `x` becomes a letter. */
const words = [
  'x',
  'xx',
  'xx,',
  '**xx**',
  '**x x**',
  '*x*',
  '_xx_',
  '~~xx~~',
  '==xx==',
  '`xx`',
  '`x x`',
  '[xx](/u)',
  '[x **x**](/v)',
  '**x *xx* x**',
  'x**x**x',
  'x\\*x',
  'x - x',
  'x 1. x',
  'x # x',
  '![](/files/1)',
  'x&amp;x',
  'x!x',
  'x_x',
  'x\\x',
]
const shape = fc.constantFrom(
  '%',
  '%\n%',
  '## %',
  '- %\n- %',
  '1. %\n2. %\n3. %',
  '- [ ] %\n- [x] %',
  '- %\n  - %\n    - %',
  '1. %\n   1. %\n   2. %',
  '- %\n  %',
  '> %\n> %',
  '> - %\n> - %',
  '```js\nxx\nx x\n```',
  '- %\n  ```\n  xx\n  ```',
  '---',
  '%\n- ',
  '- %\n  - ',
  '- [ ] \n- [ ] %',
  '1. %\n2. ',
  '## ',
  '> ',
  '| % | x |\n| - | - |\n| x | % |',
  '<details>\n<summary>xx</summary>\n\n%\n\n</details>',
  '%\n===',
  '**x\nx**',
)

/** Notes in which each letter is another one, so that it can be found again. */
export function notesWith(...more: string[]): fc.Arbitrary<string> {
  const line = fc.array(fc.constantFrom(...words, ...more), { minLength: 1, maxLength: 3 }).map((all) => all.join(' '))
  const block = fc.tuple(shape, fc.array(line, { minLength: 3, maxLength: 3 })).map(([shape, texts]) => {
    const rest = [...texts]
    return shape.replace(/%/g, () => rest.pop()!)
  })
  return fc.array(block, { minLength: 1, maxLength: 3 }).map((blocks) => {
    let letter = 0x100
    return blocks.join('\n\n').replace(/(?<!\[)x|x(?!\] )/g, () => String.fromCharCode(letter++))
  })
}
