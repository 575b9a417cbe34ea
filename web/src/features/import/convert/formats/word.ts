import type JSZip from 'jszip'
import { asMarkdown } from '@/lib/paste/blocks'
import { markdownOfText } from '@/lib/markdown/text'
import { rename } from '@/lib/paste/dom'
import { dateOf } from '../dates'
import { type Found, type Loss, paragraphs, Rank } from '../note'
import { hiddenThread } from '../threads'
import { stemOf } from '../../read/paths'
import { LeftOut } from '../../report/problem'
import { ZipLister } from '../../read/zip'
import { bodyOf, parsed } from './html'
import { asTask, boxIn } from './tasks'
import { applyNumbers } from './wordLists'
import { lostMargins, seenInWord } from './wordSeen'
import { insertMark, prepare } from './wordXml'

const styleMap = [
  'comment-reference => sup',
  'highlight => mark',
  "p[style-name='Title'] => h1:fresh",
  "p[style-name='Quote'] => blockquote:fresh",
  "p[style-name='Quote RTL'] => blockquote:fresh", // of our own export
]

/** Reads a Word document. Its comments become threads. */
export async function wordNote(path: string, content: Uint8Array<ArrayBuffer>): Promise<Found> {
  const entries = await new ZipLister(content.length).entriesOf(new Blob([content])) // it is a zip file, and may be a bomb
  const [{ default: mammoth }, { default: Zip }] = await Promise.all([import('mammoth'), import('jszip')])
  const parts = await Zip.loadAsync(content)
  await checkSizes(parts, entries.reduce((sum, { uncompressedSize }) => sum + uncompressedSize, 0))
  const seen = await seenInWord(parts)
  const { inserts, isChanged } = await prepare(parts)
  const arrayBuffer = isChanged ? await parts.generateAsync({ type: 'arraybuffer' }) : content.slice().buffer
  const { value } = await mammoth.convertToHtml({ arrayBuffer }, { styleMap })
  const page = await parsed(value.replace(insertMark, (_, at: string) => inserts[Number(at)] ?? ''))
  applyNumbers(page)
  markTasks(page)
  const comments = takeComments(page)
  markFootnotes(page)
  for (const table of page.querySelectorAll('table')) table.setAttribute('role', 'table')
  const isLost = parts.file(/^word\/(?:charts|diagrams|embeddings)\//).length > 0 || inserts.includes('')
  const losses: Loss[] = [...(isLost ? [{ why: 'partly' } as const] : []), ...(await lostMargins(parts, `${stemOf(path)} ${seen.text}`))]
  const property = await propertiesOf(parts)
  return {
    path,
    rank: Rank.document,
    title: stemOf(path),
    ...(comments.length ? { hiddenComments: paragraphs(...comments), threads: comments.map(hiddenThread) } : {}),
    ...(await bodyOf(page, seen, { losses })),
    tags: `${property('keywords')};${property('category')}`.split(/[,;]/),
    createdAt: dateOf(property('created')),
    updatedAt: dateOf(property('modified')),
  }
}

/** The converter writes comments as links to a list of their own, and back. */
function takeComments(page: Document): string[] {
  for (const link of page.querySelectorAll('a[id^="comment-ref-"], a[href^="#comment-ref-"]')) {
    if (link.parentElement?.matches('sup') && link.parentElement.childNodes.length === 1) link.parentElement.remove()
    else link.remove()
  }
  const terms = [...page.querySelectorAll('dt[id^="comment-"]')]
  const comments = terms.map(({ nextElementSibling: said }) =>
    paragraphs(...[...said!.children].map(({ textContent }) => markdownOfText(textContent.trim()))),
  )
  terms[0]?.parentElement!.remove()
  return comments.filter(Boolean)
}

/** The converter writes footnotes and endnotes as links to a list, and back. */
function markFootnotes(page: Document): void {
  const notes = new Map([...page.querySelectorAll('li[id]')].map((note) => [`#${note.id}`, note]))
  let count = 0
  for (const link of page.querySelectorAll('a[id*="-ref-"]')) {
    const note = notes.get(link.getAttribute('href')!)
    if (!note?.parentNode) continue
    const text = rename(note, 'blockquote')
    text.querySelector(`a[href="#${link.id}"]`)?.remove()
    text.setAttribute('data-footnote', String(++count))
    page.body.append(text)
    note.remove()
    link.replaceWith(asMarkdown(page, `[^${count}]`))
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
