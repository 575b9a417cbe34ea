// The parts of a Word document that the converter does not read.
import type JSZip from 'jszip'
import { attributeOf } from '../links'
import { textOf } from '../../read/encoding'
import { Numbering, numberMark } from './wordLists'
import { headingLevelOf, Styles, valueOf } from './wordStyles'

export const main = 'word/document.xml'
export const read = async (parts: JSZip, name: string): Promise<string> => (await parts.file(name)?.async('string')) ?? ''
const run = (text: string) => `<w:r><w:t xml:space="preserve">${text}</w:t></w:r>`

/** The targets of a document's links, pictures and embedded pages, by their ids. */
export async function targetsOf(parts: JSZip): Promise<Map<string | undefined, string>> {
  const all = (await read(parts, 'word/_rels/document.xml.rels')).match(/<Relationship\s[^<>]*>/g) ?? []
  return new Map(all.map((tag) => [attributeOf(tag, 'Id'), attributeOf(tag, 'Target') ?? '']))
}

/** Stands in the text for one of the `inserts` of `prepare`. */
export const insertMark = /\ufdd2(\d+)\ufdd3/g

/** Rewrites the document so that the converter reads all of it. `inserts` are HTML; empty if a part cannot be read. */
export async function prepare(parts: JSZip): Promise<{ inserts: string[]; isChanged: boolean }> {
  const [source, targets, numbering] = [await read(parts, main), await targetsOf(parts), new Numbering(await read(parts, 'word/numbering.xml'))]
  const styles = new Styles(await read(parts, 'word/styles.xml'))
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
      const layers = styles.layersOf(properties)
      const [before, level] = [numbering.next(layers), headingLevelOf(layers)]
      const own = level && valueOf(properties, 'pStyle') !== `Heading${level}` ? `<w:pPr><w:pStyle w:val="Heading${level}"/></w:pPr>` : found
      return before ? own + run('box' in before ? before.box : mark(Promise.resolve(numberMark(before)))) : own
    })
  if (xml !== source) parts.file(main, xml)
  return { inserts: await Promise.all(inserts), isChanged: xml !== source }
}

/** A web page that is embedded in the document. */
async function pageIn(parts: JSZip, target = ''): Promise<string> {
  const part = /\.x?html?$/i.test(target) && parts.file(target.startsWith('/') ? target.slice(1) : `word/${target}`)
  return part ? `<div>${textOf(await part.async('uint8array')).replace(/^[^]*?<body[^<>]*>|<\/body>[^]*$/gi, '')}</div>` : ''
}
