// Writes notes as a Word file. The library is large, so import this file only dynamically.
// The other files here adapt the document for paper to what the library's HTML reader understands.
import { Document, type FileChild, Footer, Packer, PageNumber, Paragraph, TableOfContents, TextRun } from 'docx'
import { htmlToContent } from 'docx/html'
import { languageOf } from '../language'
import { styleBlocks } from './blocks'
import { markDirections } from './directions'
import { markFootnotes } from './footnotes'
import { keepBars } from './formulas'
import { nameBookmarks, styleOutline } from './outline'
import { paperFor } from './paper'
import { takePictures } from './pictures'
import { spellOut } from './signs'
import { styleMap, stylesFor, stylesheet, tableStyle } from './styles'
import { fitTables } from './tables'

/** Takes the result of `sectionsOf`, and changes it. */
export async function wordFileOf(title: string, sections: HTMLElement[]): Promise<ArrayBuffer> {
  const { page, room } = paperFor(navigator.language)
  const language = await languageOf(sections)
  const { body } = document.implementation.createHTMLDocument() // it loads no pictures
  body.append(...sections)
  spellOut(body)
  keepBars(body)
  fitTables(body, room.width)
  const images = await takePictures(body, room)
  markFootnotes(body)
  nameBookmarks(body)
  styleBlocks(body)
  styleOutline(sections)
  markDirections(body)

  const html = legalInXml(new XMLSerializer().serializeToString(body))
  const blocks = htmlToContent(html, { images, styleMap, stylesheet, maxImageWidth: room.width })
  const children = blocks.length ? withContents(blocks, sections) : [new Paragraph('')]
  const file = new Document({
    title: legalInXml(title),
    creator: '', // or it is "Un-named"
    lastModifiedBy: '',
    styles: stylesFor(body.textContent, language),
    externalStyles: tableStyle,
    sections: [{ properties: { page }, footers: { default: pageNumbers() }, children }],
  })
  return Packer.toArrayBuffer(file)
}

/** Word refuses a file with one such character. The library removes them only from ordinary text. */
const legalInXml = (text: string) =>
  text.replace(/[\v\f]/g, ' ').replace(/[^\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, '')

/** Makes the list of notes a field that Word can update. A dirty field would make Word warn on opening. */
function withContents(blocks: readonly FileChild[], sections: HTMLElement[]): readonly FileChild[] {
  const name = sections[0]!.querySelector('nav')?.getAttribute('aria-label')
  if (!name) return blocks
  const start = 2 // after the title and the list's heading
  const end = start + sections.length - 1
  const contents = new TableOfContents(name, {
    contentChildren: blocks.slice(start, end),
    headingStyleRange: '1-9',
    hyperlink: true,
    beginDirty: false,
  })
  return [...blocks.slice(0, start), contents, ...blocks.slice(end)]
}

function pageNumbers(): Footer {
  const children = [PageNumber.CURRENT, ' / ', PageNumber.TOTAL_PAGES].map((part) => new TextRun({ children: [part] }))
  return new Footer({ children: [new Paragraph({ style: 'Footer', children })] })
}
