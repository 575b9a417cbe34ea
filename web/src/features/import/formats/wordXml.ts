// The parts of a Word document that the converter does not read.
import type JSZip from 'jszip'
import type { Seen } from '../found'
import { attributeOf } from '../links'
import { textOf } from '../text'
import { parsed } from './html'
import { Numbering, numberMark } from './wordLists'

const main = 'word/document.xml'
const read = async (parts: JSZip, name: string) => (await parts.file(name)?.async('string')) ?? ''
const run = (text: string) => `<w:r><w:t xml:space="preserve">${text}</w:t></w:r>`

/** The targets of a document's links, pictures and embedded pages, by their ids. */
async function targetsOf(parts: JSZip): Promise<Map<string | undefined, string>> {
  const all = (await read(parts, 'word/_rels/document.xml.rels')).match(/<Relationship\s[^<>]*>/g) ?? []
  return new Map(all.map((tag) => [attributeOf(tag, 'Id'), attributeOf(tag, 'Target') ?? '']))
}

/** What Word shows: also headers, text boxes and formulas. `pictures` is their number. */
export async function seenInWord(parts: JSZip): Promise<{ seen: Seen; pictures: number }> {
  const targets = await targetsOf(parts)
  const texts: string[] = []
  let [addresses, pictures] = [[] as string[], 0]
  for (const part of parts.file(/^word\/(?:document|footnotes|endnotes|comments|header|footer)\d*\.xml$/)) {
    const xml = (await part.async('string')).replace(/<mc:Fallback[ >][^]*?<\/mc:Fallback>|<w:moveFrom [^]*?<\/w:moveFrom>/g, '')
    const pieces = xml.matchAll(/<w:t(?: [^<>]*)?>([^<]*)|<m:t(?: [^<>]*)?>([^<]*)|<\/?w:(?:p|tab|br|cr|hyperlink|fldChar|sym|noBreakHyphen|drawing|pict|\w+Reference)\b|<w:vertAlign w:val="su[^]*?<\/w:r>/g)
    const text = [...pieces].map(([all, words, math]) => words ?? ` ${math ?? /<w:t(?: [^<>]*)?>([^<]*)/.exec(all)?.[1] ?? ''} `).join('')
    // A header that has only the number of the page says nothing.
    if (!/header|footer/.test(part.name) || /\p{L}/u.test(text)) texts.push(text)
    if (part.name !== main) continue
    addresses = (xml.match(/<w:hyperlink\s[^<>]*>/g) ?? []).flatMap((tag) => targets.get(attributeOf(tag, 'r:id') ?? '') ?? [])
    pictures = xml.match(/<a:blip\s|<v:imagedata\s/g)?.length ?? 0
  }
  return { seen: { text: (await parsed(`<body>${texts.join('\n')}`)).body.textContent, addresses }, pictures }
}

/** Stands in the text for one of the `inserts` of `prepare`. */
export const insertMark = /\ufdd2(\d+)\ufdd3/g

/** Rewrites the document so that the converter reads all of it. `inserts` are HTML; empty if a part cannot be read. */
export async function prepare(parts: JSZip): Promise<{ inserts: string[]; isChanged: boolean }> {
  const [source, targets, numbering] = [await read(parts, main), await targetsOf(parts), new Numbering(await read(parts, 'word/numbering.xml'))]
  const inserts: Promise<string>[] = []
  const mark = (html: Promise<string>) => `\ufdd2${inserts.push(html) - 1}\ufdd3`
  const behind: string[] = []
  const xml = source
    // The converter reads no text boxes and linked pictures in a drawing, but it does behind it.
    .replace(/<wps:txbx[ >][^]*?<\/wps:txbx>|<a:blip\s[^<>]*>|<\/w:drawing>/g, (found) => {
      if (found === '</w:drawing>') return found + behind.splice(0).join('')
      const linked = !attributeOf(found, 'r:embed') && found.startsWith('<a:blip') && targets.get(attributeOf(found, 'r:link') ?? '')
      if (linked) behind.push(`<w:t>${mark(Promise.resolve(`<img src="${linked.replaceAll('"', '%22')}">`))}</w:t>`)
      if (found.startsWith('<wps:')) behind.push(`<w:pict>${/<w:txbxContent[ >][^]*<\/w:txbxContent>/.exec(found)?.[0] ?? ''}</w:pict>`)
      return found
    })
    .replace(/<w:altChunk\s[^<>]*(?:\/>|>[^]*?<\/w:altChunk>)/g, (tag) => `<w:p>${run(mark(pageIn(parts, targets.get(attributeOf(tag, 'r:id')))))}</w:p>`)
    // A tracked change holds the earlier properties, which do not count.
    .replace(/<w:pPr>((?:(?!<\/?w:pPr[>/])[^])*)(?:<w:pPr[>/][^]*?<\/w:pPrChange>)?<\/w:pPr>/g, (found, properties: string) => {
      const before = numbering.next(properties)
      return before ? found + run('box' in before ? before.box : mark(Promise.resolve(numberMark(before)))) : found
    })
  if (xml !== source) parts.file(main, xml)
  return { inserts: await Promise.all(inserts), isChanged: xml !== source }
}

/** A web page that is embedded in the document. */
async function pageIn(parts: JSZip, target = ''): Promise<string> {
  const part = /\.x?html?$/i.test(target) && parts.file(target.startsWith('/') ? target.slice(1) : `word/${target}`)
  return part ? `<div>${textOf(await part.async('uint8array')).replace(/^[^]*?<body[^<>]*>|<\/body>[^]*$/gi, '')}</div>` : ''
}
