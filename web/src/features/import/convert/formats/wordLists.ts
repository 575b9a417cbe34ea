// Word's automatic numbers and bullets. The converter knows only whether a list is numbered.
import { attributeOf } from '../links'
import { type Layer, valueOf } from './wordStyles'

interface List {
  /** The XML of each level. */
  levels: string[]
  /** The last number of each level. Lists of one kind count together. */
  counts: number[]
  /** The levels that begin again at their next paragraph, with that number. */
  restarts: Map<number, number>
}

/** What stands before the paragraphs of a document. */
export class Numbering {
  private readonly lists = new Map<string | undefined, List>()
  private readonly styles = new Map<string | undefined, [List, number]>()

  constructor(xml: string) {
    const kinds = new Map(xml.split('<w:abstractNum ').slice(1).map((kind) => {
      const levels = kind.split('</w:abstractNum>')[0]!.split('<w:lvl ').slice(1)
      return [attributeOf(` ${kind}`, 'w:abstractNumId'), { levels, counts: [] }]
    }))
    for (const one of xml.split('<w:num ').slice(1)) {
      const restarts = [...one.matchAll(/w:ilvl="(\d)">\s*<w:startOverride w:val="(\d+)"/g)].map(([, level, start]) => [Number(level), Number(start)] as const)
      const list = { levels: [], counts: [], ...kinds.get(valueOf(one, 'abstractNumId')), restarts: new Map(restarts) }
      this.lists.set(attributeOf(` ${one}`, 'w:numId'), list)
      for (const [level, format] of list.levels.entries()) {
        const style = valueOf(format, 'pStyle')
        if (style && !this.styles.has(style)) this.styles.set(style, [list, level])
      }
    }
  }

  /** The list and level of a paragraph: its own, or those of the nearest style that has any. */
  private listOf(layers: Layer[]): [List | undefined, number] {
    for (const { style, properties } of layers) {
      const [linked, id] = [style === undefined ? undefined : this.styles.get(style), valueOf(properties, 'numId')]
      if (linked || id) return linked ?? [this.lists.get(id), Number(valueOf(properties, 'ilvl') ?? 0)]
    }
    return [undefined, 0]
  }

  /** Counts the next paragraph. The private characters are the boxes of Wingdings. */
  next(layers: Layer[]): { box: string } | { number: number; label: string } | undefined {
    const [list, level] = this.listOf(layers)
    const format = list?.levels[level]
    if (!list || !format) return undefined
    const startOf = (at: number) => Number(valueOf(list.levels[at] ?? '', 'start') ?? 1)
    const number = list.restarts.get(level) ?? (list.counts[level] ?? startOf(level) - 1) + 1
    list.restarts.delete(level)
    list.counts.length = level
    list.counts.push(number)
    const text = valueOf(format, 'lvlText') ?? ''
    if (/^[☐□❏\uf0a8\uf06f\uf071]$/.test(text)) return { box: '☐' }
    if (/^[☑☒\uf0fd\uf0fe]$/.test(text)) return { box: '☑' }
    if (!text.includes('%') || valueOf(format, 'numFmt') === 'none') return undefined
    const part = (_: string, from: number) => written(list.counts[from - 1] ?? startOf(from - 1), valueOf(list.levels[from - 1] ?? '', 'numFmt') ?? '')
    return { number, label: text.replace(/%(\d)/g, part) }
  }
}

const roman = Object.entries({ m: 1000, cm: 900, d: 500, cd: 400, c: 100, xc: 90, l: 50, xl: 40, x: 10, ix: 9, v: 5, iv: 4, i: 1 })

function written(number: number, format: string): string {
  if (!/^(?:upper|lower)/.test(format) || !(number >= 1 && number < 4000)) return String(number)
  let left = number
  const text = format.endsWith('Letter')
    ? String.fromCharCode(97 + ((number - 1) % 26)).repeat(Math.ceil(number / 26))
    : roman.map(([sign, value]) => {
        const times = Math.floor(left / value)
        left %= value
        return sign.repeat(times)
      }).join('')
  return format.startsWith('upper') ? text.toUpperCase() : text
}

/** The HTML that carries a number through the converter, for `applyNumbers`. */
export const numberMark = ({ number, label }: { number: number; label: string }): string => `<data value="${number}">${label} </data>`

/** Lets lists count as in Word. Elsewhere, as in headings, the number becomes text. */
export function applyNumbers(page: Document): void {
  const last = new Map<Element, [list: Element, number: number]>()
  for (const mark of page.querySelectorAll('data[value]')) {
    const item = mark.parentElement!
    const whole = item.parentElement!
    if (item.localName !== 'li' || whole.localName !== 'ol') continue
    const number = Number(mark.getAttribute('value'))
    const [open, before] = last.get(whole) ?? []
    let list = open
    if (!list || number !== before! + 1) {
      const next = list ? page.createElement('ol') : whole
      next.setAttribute('start', String(number))
      list?.after(next)
      list = next
    }
    if (list !== whole) list.append(item)
    last.set(whole, [list, number])
    mark.remove()
  }
}
