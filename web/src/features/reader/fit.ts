// Tables and formulas scroll on a screen, but must fit on paper. This file measures them, and print.css
// scales them to the page. So a saved file needs no script, and the screen does not change.

/** The width of the text on A4, the smallest font that reads well, and the most that a list or quote indents, in pt. */
const [pageWidth, smallestFont, indentStep] = [480, 7, 24]

/** Browsers round the widths of letters, so a text does not scale exactly with its font. */
const slack = 1.05

/** Such as an address or a hash. It may break, so that it does not shrink its whole table. */
const longWord = /\S{36}/

/** Prepares the tables and formulas of a rendered note for paper. It can be repeated. */
export function fitToPaper(text: HTMLElement): void {
  for (const part of text.querySelectorAll('.paper-part')) part.remove()
  for (const cell of text.querySelectorAll('th, td')) {
    if (longWord.test(cell.textContent)) cell.classList.add('paper-long')
  }
  const blocks = () => [...text.querySelectorAll<HTMLElement>('table, .formula:has(math)')]
  for (const { block, width, columns } of measured(blocks())) {
    const room = (pageWidth - indentOf(block)) / smallestFont / slack
    if (width <= room) continue
    if (block instanceof HTMLTableElement) split(block, columnGroups(columns, room))
    else block.classList.add('paper-wrap')
  }
  for (const { block, width } of measured(blocks())) {
    block.style.setProperty('--paper-ems', String(Math.ceil(width * slack)))
    block.style.setProperty('--paper-indent', `${indentOf(block)}pt`)
  }
}

/** The least widths at which no word breaks, in em. */
interface Measured {
  block: HTMLElement
  width: number
  columns: number[]
}

/** Measures copies, because the text may be hidden or outside the page. */
function measured(blocks: HTMLElement[]): Measured[] {
  if (!blocks.length) return []
  const copies = blocks.map((block) => block.cloneNode(true) as HTMLElement)
  const stage = document.createElement('div')
  stage.className = 'prose paper-measure'
  stage.append(...copies)
  document.documentElement.append(stage)
  const all = copies.map((copy, at) => {
    const em = parseFloat(getComputedStyle(copy).fontSize)
    const widthOf = (element: Element) => element.scrollWidth / em
    return { block: blocks[at]!, width: widthOf(copy), columns: [...copy.querySelectorAll('th')].map(widthOf) }
  })
  stage.remove()
  return all
}

function indentOf(element: Element): number {
  const around = element.parentElement?.closest('li, blockquote')
  return around ? indentStep + indentOf(around) : 0
}

/** The indexes of columns that fit side by side. Each group repeats the first column, which names the rows. */
function columnGroups([first = 0, ...others]: number[], room: number): number[][] {
  const groups: number[][] = []
  let used = Infinity
  for (const [at, width] of others.entries()) {
    if (used + width > room) {
      groups.push([0])
      used = first
    }
    groups.at(-1)!.push(at + 1)
    used += width
  }
  return groups
}

/** Adds a table for each group of columns. On paper, these replace the whole one. */
function split(table: HTMLTableElement, groups: number[][]): void {
  const parts = groups.map((columns) => {
    const part = table.cloneNode(true) as HTMLTableElement
    part.classList.add('paper-part')
    const cells = [...part.querySelectorAll<HTMLTableCellElement>('th, td')]
    for (const cell of cells.filter(({ cellIndex }) => !columns.includes(cellIndex))) cell.remove()
    return part
  })
  table.after(...parts)
}
