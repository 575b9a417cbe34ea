// Splits CSV files into cells. Parsers for RFC 4180 let one stray quote swallow the following rows, so this one reads
// as LibreOffice does, and never past the end of a line that it has to guess about.

export interface Csv {
  separator: string
  /** An empty line has one empty cell. */
  rows: string[][]
  /** The numbers of the lines in which a cell begins with a quote and breaks the rules. */
  irregular: number[]
  /** The first of them in which no other quote follows. */
  unclosed?: number
  /** It was read as one column, although some lines have a separator. */
  isList?: boolean
}

/** Excel's way to name the separator. */
const separatorLine = /^"?sep=(.)"?\n/i

/** Reads a file with any usual separator. */
export function readCsv(file: string, { mayBeList = false } = {}): Csv {
  const [line = '', named] = separatorLine.exec(file) ?? []
  const text = (line && '\n') + file.slice(line.length) // lines keep their numbers
  const csv = splitCsv(text, named ?? separatorOf(text))
  // In a list of titles, some may have a comma or a semicolon.
  const rows = filledRows(csv)
  const wide = rows.filter(({ length }) => length > 1).length
  const isList = mayBeList && wide > 0 && rows[0]!.length === 1 && wide < Math.max(2, rows.length / 3)
  return isList ? { ...splitCsv(text, '\0'), isList } : csv
}

/** Without the empty lines. */
export const filledRows = ({ rows }: Csv): string[][] => rows.filter((row) => row.length > 1 || row[0])

/** The separator that splits most rows, and then most into one width. The comma is last, because numbers have it. */
function separatorOf(text: string): string {
  const isOneColumn = /^[^,;\t\n]*(?:\n-?[\d.]+(?:,\d+)?)+\n*$/.test(text.slice(0, 2_000).replace(/^\n+|,$/g, ''))
  const separators = ['\t', ';', ',']
  const scores = separators.map((separator) => {
    const rows = filledRows(splitCsv(text, separator, 50))
    const widths = rows.map(({ length }) => length).filter((width) => width > 1)
    const alike = Math.max(0, ...widths.map((width) => widths.filter((other) => other === width).length))
    return (2 * widths.length + alike) / (rows.length || 1)
  })
  return isOneColumn ? ';' : separators[scores.indexOf(Math.max(...scores))]!
}

export function splitCsv(text: string, separator: string, mostRows = Infinity): Csv {
  const csv: Csv = { separator, rows: [], irregular: [] }
  let row: string[] = []
  for (let at = 0, line = 1; at <= text.length && csv.rows.length < mostRows;) {
    const { value, end, flaw } = cellAt(text, at, separator)
    row.push(value)
    if (flaw && csv.irregular.at(-1) !== line) csv.irregular.push(line)
    if (flaw === 'unclosed') csv.unclosed ??= line
    if (value.includes('\n')) line += value.split('\n').length - 1
    at = end + 1
    if (text[end] === separator) continue
    if (row.length > 1 || value || end < text.length) csv.rows.push(row)
    row = []
    line++
  }
  return csv
}

interface Cell {
  value: string
  /** Where the separator or the line break is. */
  end: number
  flaw?: 'stray' | 'unclosed'
}

function cellAt(text: string, start: number, separator: string): Cell {
  const isEnd = (at: number) => at >= text.length || text[at] === separator || text[at] === '\n'
  const afterBlanks = (at: number) => skip(at, (one) => text[one] === ' ' && !isEnd(one))
  const open = afterBlanks(start)
  const plainEnd = skip(start, (at) => !isEnd(at))
  const plain = { value: text.slice(start, plainEnd), end: plainEnd }
  if (text[open] !== '"') return plain

  let flaw: Cell['flaw']
  for (let from = open + 1; ; flaw = 'stray') {
    const quote = singleQuoteFrom(text, from)
    if (quote < 0) return { ...plain, flaw: flaw ?? 'unclosed' }
    const end = afterBlanks(quote + 1)
    const isOnLaterLine = text.slice(from, quote).includes('\n')
    if (isEnd(end) && !(flaw && isOnLaterLine)) {
      return { value: text.slice(open + 1, quote).replaceAll('""', '"'), end, flaw }
    }
    const opensAnotherCell = text[quote - 1] === separator
    if (isOnLaterLine || opensAnotherCell || quote - open > longestGuess) return { ...plain, flaw: 'stray' }
    from = quote + 1
  }
}

/** In characters. It keeps the time for a line of stray quotes in proportion to its length. */
const longestGuess = 2_000

function skip(from: number, isSkipped: (at: number) => boolean): number {
  let at = from
  while (isSkipped(at)) at++
  return at
}

/** The next quote that is not doubled; -1 if there is none. */
function singleQuoteFrom(text: string, from: number): number {
  let at = text.indexOf('"', from)
  while (at >= 0 && text[at + 1] === '"') at = text.indexOf('"', at + 2)
  return at
}
