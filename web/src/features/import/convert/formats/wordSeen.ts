// What Word shows of a document, read without the converter.
import type JSZip from 'jszip'
import type { Loss, Seen, Structure } from '../note'
import { plainly } from '../../read/paths'
import { attributeOf } from '../links'
import { someOf } from '../../report/problem'
import { headingLevelOf, Styles } from './wordStyles'
import { main, read, targetsOf } from './wordXml'

const textBox = /<w:txbxContent[ >][^]*?<\/w:txbxContent>/g
const entities: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }

/** Without the second drawing of a shape, and without text that was moved away. */
const shown = (xml: string) => xml.replace(/<mc:Fallback[ >][^]*?<\/mc:Fallback>|<w:moveFrom [^]*?<\/w:moveFrom>/g, '')

function textOf(xml: string): string {
  const pieces = xml.matchAll(/<w:t(?: [^<>]*)?>([^<]*)|<m:t(?: [^<>]*)?>([^<]*)|<\/?w:(?:p|tab|br|cr|hyperlink|fldChar|sym|noBreakHyphen|drawing|pict|\w+Reference)\b|<w:vertAlign w:val="su[^]*?<\/w:r>/g)
  const text = [...pieces].map(([all, words, math]) => words ?? ` ${math ?? /<w:t(?: [^<>]*)?>([^<]*)/.exec(all)?.[1] ?? ''} `).join('')
  return text.replace(/&(#?)(\w+);/g, (all, isNumber: string, name: string) => (isNumber ? String.fromCodePoint(Number(`0${name}`)) : (entities[name] ?? all)))
}

const partsCalled = async (parts: JSZip, name: RegExp) => (await Promise.all(parts.file(name).map((part) => part.async('string')))).map(shown)

/** The text with its text boxes, formulas, footnotes and comments. */
export async function seenInWord(parts: JSZip): Promise<Seen> {
  const [whole, targets, styles] = [shown(await read(parts, main)), await targetsOf(parts), new Styles(await read(parts, 'word/styles.xml'))]
  const xml = whole.replace(textBox, '')
  const others = [...(whole.match(textBox) ?? []), ...(await partsCalled(parts, /^word\/(?:footnotes|endnotes|comments)\d*\.xml$/))]
  return {
    text: textOf(xml),
    aside: others.map(textOf).join('\n'),
    addresses: (whole.match(/<w:hyperlink\s[^<>]*>/g) ?? []).flatMap((tag) => targets.get(attributeOf(tag, 'r:id') ?? '') ?? []),
    structure: { ...outlineOf(xml, styles), pictures: whole.match(/<a:blip\s|<v:imagedata\s[^<>]*r:id=/g)?.length ?? 0 },
  }
}

/** The headings outside of tables, and the outermost tables that have several rows and columns. */
function outlineOf(xml: string, styles: Styles): Omit<Structure, 'pictures'> {
  const { headings, tables }: Omit<Structure, 'pictures'> = { headings: [], tables: [] }
  let [depth, start] = [0, 0]
  for (const { 1: isEnd, 2: name, index } of xml.matchAll(/<(\/?)w:(tbl|tr|tc|p)(?=[ >])/g)) {
    if (name === 'tbl') {
      if (!depth && !isEnd) tables.push([])
      depth += isEnd ? -1 : 1
    } else if (name === 'tr') {
      if (depth === 1 && !isEnd) tables.at(-1)!.push([])
    } else if (depth === (name === 'p' ? 0 : 1)) {
      if (!isEnd) start = index
      else if (name === 'tc') tables.at(-1)!.at(-1)?.push(textOf(xml.slice(start, index)).trim())
      else {
        const paragraph = xml.slice(start, index)
        const level = headingLevelOf(styles.layersOf(paragraph.replace(/<w:pPrChange[^]*/, '')))
        if (level) headings.push({ level, text: textOf(paragraph).trim() })
      }
    }
  }
  return { headings, tables: tables.filter((rows) => rows.length > 1 && rows.some(({ length }) => length > 1)) }
}

/** A field that counts pages or repeats a heading, with its last value. */
const counters = 'PAGE|NUMPAGES|SECTIONPAGES|STYLEREF|FILENAME'
const counter = new RegExp(`<w:fldSimple w:instr=" *(?:${counters})\\b[^<>]*[^/]>[^]*?</w:fldSimple>|<w:instrText[^<>]*> *(?:${counters})\\b[^]*?w:fldCharType="end"`, 'g')
/** The words around the numbers of pages. Word's own footer has spaces between the letters. */
const aroundCounters = /(?<!\p{L})(?:p ?a ?g ?e|p|seite|p[aá]gina|p[aá]g|side|sida|sivu|stron?a|strana|стр|страница|of|von|de|sur|di|van|av|af|z|из)(?!\p{L})|[第页頁共]|ページ/giu

/** Headers and footers are left out. That is a loss if one says more than the number of the page and the words of `text`. */
export async function lostMargins(parts: JSZip, text: string): Promise<Loss[]> {
  const losses: Loss[] = []
  const known = plainly(text.replace(aroundCounters, ''))
  for (const cause of ['header', 'footer'] as const) {
    const lines = (await partsCalled(parts, new RegExp(`^word/${cause}\\d*\\.xml$`))).flatMap((xml) => xml.replace(counter, '').split('</w:p>'))
    const said = lines.map((line) => textOf(line).replace(/\s+/g, ' ').trim()).filter((line) => {
      const words = line.replace(aroundCounters, '')
      return /\p{L}/u.test(words) && !known.includes(plainly(words))
    })
    if (said.length) losses.push({ why: 'partly', cause, detail: someOf(said) })
  }
  return losses
}
