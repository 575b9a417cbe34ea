// KaTeX writes MathML 3, and Chromium knows only MathML Core. Without these changes, it shows \mathbb{R} as R
// and leaves \cancel out. prose.css has the styles that belong to them.

/** The code point of A in each alphabet, and the letters that Unicode has elsewhere. */
const alphabets = {
  'double-struck': { start: 0x1d538, elsewhere: 'ℂℍℕℙℚℝℤ' },
  script: { start: 0x1d49c, elsewhere: 'ℬℰℱℋℐℒℳℛℯℊℴ' },
  fraktur: { start: 0x1d504, elsewhere: 'ℭℌℑℜℨ' },
}
const latin = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'

export function toMathCore(formula: HTMLElement): void {
  for (const [variant, { start, elsewhere }] of Object.entries(alphabets)) {
    const styled = (letter: string) =>
      [...elsewhere].find((one) => one.normalize('NFKC') === letter) ??
      String.fromCodePoint(start + latin.indexOf(letter))
    for (const token of formula.querySelectorAll(`[mathvariant="${variant}"]`)) {
      token.textContent = token.textContent.replace(/[A-Za-z]/g, styled)
    }
  }
  for (const enclosure of formula.querySelectorAll('menclose')) {
    const row = document.createElementNS(enclosure.namespaceURI, 'mrow')
    row.setAttribute('data-notation', enclosure.getAttribute('notation') ?? '')
    row.append(...enclosure.childNodes)
    enclosure.replaceWith(row)
  }
  for (const table of formula.querySelectorAll('mtable[columnalign]')) alignColumns(table)
  // A formula with \tag is a table, whose cells have the style of inline formulas.
  formula.querySelector('[display=block] > semantics > mtable[width]')?.setAttribute('displaystyle', 'true')
}

function alignColumns(table: Element): void {
  const sides = table.getAttribute('columnalign')!.split(' ')
  for (const row of table.children) {
    for (const [column, cell] of [...row.children].entries()) {
      cell.setAttribute('columnalign', sides[column] ?? sides.at(-1)!)
    }
  }
}
