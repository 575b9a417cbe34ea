// Word and LibreOffice need the widths of columns. These are estimates, since the browser may lack Word's font.
import { widthAt } from './paper'
import { cellPadding, tableFont } from './styles'

/** In points, as on paper. */
const smallestFont = 7
const pixelsPerPoint = 4 / 3

/** In em. A longer word may break, a longer line asks for no more room, and a picture counts as such a word. */
const [longestWord, longestLine, pictureWidth] = [16, 50, 10]

/** The widths at which no word and no line of a column breaks, in em. */
interface Column {
  least: number
  most: number
}

/** Fits tables into a width in pixels. Very wide ones come in the parts that they have on paper. */
export function fitTables(body: HTMLElement, width: number): void {
  for (const table of body.querySelectorAll('table')) {
    const isSplit = !table.matches('.paper-part') && table.nextElementSibling?.matches('.paper-part')
    if (isSplit) table.remove()
    else fit(table, widthAt(table, width))
    // Word hides the footnotes of a row that repeats on each page.
    if (table.tHead?.querySelector('sup')) (table.tBodies[0] ?? table.createTBody()).prepend(...table.tHead.rows)
  }
}

function fit(table: HTMLTableElement, width: number): void {
  const columns = columnsOf(table)
  const least = columns.reduce((sum, column) => sum + column.least, 0)
  const most = columns.reduce((sum, column) => sum + column.most, 0)
  const room = Math.max(width - columns.length * 2 * cellPadding, columns.length)
  const font = Math.max(Math.min(Math.floor(room / least / pixelsPerPoint), tableFont), smallestFont)
  if (font < tableFont) table.style.fontSize = `${font}pt`
  const em = Math.min(font * pixelsPerPoint, room / least)
  const spare = room - least * em
  const group = document.createElement('colgroup')
  for (const column of columns) {
    const own = column.least * em + (spare * column.most) / most + 2 * cellPadding
    group.appendChild(document.createElement('col')).setAttribute('width', String(Math.floor(own)))
  }
  table.prepend(group)
  table.setAttribute('width', String(width))
}

function columnsOf(table: HTMLTableElement): Column[] {
  const columns: Column[] = []
  for (const cell of table.querySelectorAll<HTMLTableCellElement>('th, td')) {
    const column = (columns[cell.cellIndex] ??= { least: 1, most: 1 })
    const words = cell.textContent.split(/\s|(?=[\u3000-\u9fff])/).map(emsOf)
    if (cell.querySelector('img')) words.push(pictureWidth)
    for (const word of words) column.least = Math.max(column.least, Math.min(word, longestWord))
    column.most = Math.max(column.most, column.least, Math.min(emsOf(cell.textContent), longestLine))
  }
  return columns
}

function emsOf(text: string): number {
  const count = (letters: RegExp) => text.match(letters)?.length ?? 0
  return 0.54 * text.length + 0.15 * count(/\p{Lu}/gu) + 0.46 * count(/[mwMW@%\u2e80-\ud7ff]/g)
}

/** The room in the cell around an element, in pixels, once its table is fitted. */
export function cellWidthAt(element: Element): number | undefined {
  const cell = element.closest<HTMLTableCellElement>('th, td')
  const column = cell?.closest('table')!.firstElementChild!.children[cell.cellIndex]
  return column && Number(column.getAttribute('width')) - 2 * cellPadding
}
