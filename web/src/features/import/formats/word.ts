import type JSZip from 'jszip'
import { dateOf, type Found, type Loss, stemOf } from '../found'
import { LeftOut } from '../problem'
import { ZipLister } from '../zip'
import { bodyOf } from './html'
import { foldersOf } from './markdown'
import { asTask, boxIn } from './tasks'

/** Reads a Word document. Its comments follow the text. */
export async function wordNote(path: string, content: Uint8Array<ArrayBuffer>, changedAt?: Date): Promise<Found> {
  const entries = await new ZipLister(content.length).entriesOf(new Blob([content])) // it is a zip file, and may be a bomb
  const [{ default: mammoth }, { default: Zip }] = await Promise.all([import('mammoth'), import('jszip')])
  const parts = await Zip.loadAsync(content)
  await checkSizes(parts, entries.reduce((sum, { uncompressedSize }) => sum + uncompressedSize, 0))
  const { value } = await mammoth.convertToHtml({ arrayBuffer: content.slice().buffer }, { styleMap: 'comment-reference => sup' })
  const page = new DOMParser().parseFromString(value, 'text/html')
  markTasks(page)
  const property = await propertiesOf(parts)
  return {
    path,
    title: stemOf(path),
    ...bodyOf(page, [], await lossesOf(parts)),
    tags: [...`${property('keywords')};${property('category')}`.split(/[,;]/), ...foldersOf(path)],
    createdAt: dateOf(property('created')),
    updatedAt: dateOf(property('modified')) ?? changedAt,
  }
}

/** JSZip documents this method, but its types lack it. */
type Streaming = JSZip.JSZipObject & { internalStream(type: 'uint8array'): JSZip.JSZipStreamHelper<Uint8Array> }

/** Throws as soon as the parts have more bytes than announced. The converter would unpack all of them first. */
async function checkSizes(parts: JSZip, announced: number): Promise<void> {
  for (const part of parts.file(/./)) {
    await new Promise<void>((done, fail) => {
      const stream = (part as Streaming).internalStream('uint8array')
      stream.on('data', ({ length }) => {
        if ((announced -= length) >= 0) return
        stream.pause()
        fail(new LeftOut('bomb'))
      })
      stream.on('error', fail).on('end', done).resume()
    })
  }
}

/** A box is a control, or a sign at the start of a paragraph. */
function markTasks(page: Document): void {
  for (const line of page.querySelectorAll('p, li')) {
    const first = line.firstChild
    if (first?.nodeType !== Node.TEXT_NODE || !/^[☐☑☒]/.test(first.textContent!)) continue
    line.prepend(boxIn(page, !first.textContent!.startsWith('☐')))
    first.textContent = first.textContent!.slice(1)
  }
  for (const box of page.querySelectorAll('input')) {
    // Markdown has no boxes in tables, and only one in a line.
    if (box.closest('td, th') || box.previousSibling) box.replaceWith(box.hasAttribute('checked') ? '☑' : '☐')
    else asTask(box)
  }
}

/** Returns the text of a property by its name, or an empty one. */
async function propertiesOf(parts: JSZip): Promise<(name: string) => string> {
  const xml = await parts.file('docProps/core.xml')?.async('string')
  const all = xml ? [...new DOMParser().parseFromString(xml, 'text/xml').documentElement.children] : []
  return (name) => all.find(({ nodeName }) => nodeName.split(':').at(-1) === name)?.textContent.trim() ?? ''
}

/** The converter reads no headers, footers, charts, diagrams, formulas and embedded files. */
async function lossesOf(parts: JSZip): Promise<Loss[]> {
  const has = async (name: RegExp, what: RegExp) => (await Promise.all(parts.file(name).map((part) => part.async('string')))).some((xml) => what.test(xml))
  const isLost = parts.file(/^word\/(?:charts|diagrams|embeddings)\//).length || (await has(/^word\/(?:header|footer)\d*\.xml$/, /<w:t[ >]/)) || (await has(/^word\/document\.xml$/, /<m:oMath[ >]/))
  return isLost ? [{ why: 'partly' }] : []
}
