/** A note of an Evernote file. */
export interface NoteElement {
  xml: Document
  /** As it is in the file. */
  source: string
  /** The base64 of its files. An element `data` with the attribute `at` has its text here. */
  data: string[]
  /** The file ends inside it. */
  isCut?: boolean
  /** It was no valid XML. */
  isDamaged?: boolean
}

const endTag = '</note>'

/** Splits an Evernote file (`.enex`) of any size into its notes. Throws after the last one if the end is missing. */
export async function* noteElements(content: Blob): AsyncGenerator<NoteElement> {
  let held = ''
  /** The last letters, in which an end tag may have begun. Only they are searched again. */
  let tail = ''
  const reader = content.stream().pipeThrough(new TextDecoderStream()).getReader()
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const pieces = (tail + part.value).split(endTag)
    const open = pieces.pop()!
    for (const piece of pieces) {
      const note = fromNoteOn(held + piece)
      held = ''
      if (note) yield parsed(note + endTag)
    }
    held += open.slice(0, -endTag.length)
    tail = open.slice(-endTag.length)
  }
  const rest = held + tail
  const last = closed(fromNoteOn(rest))
  if (last) yield { ...parsed(last), isCut: true, isDamaged: false }
  if (last || !rest.includes('</en-export>')) throw new Error('the end is missing')
}

const fromNoteOn = (text: string) => text.slice(/<note[\s>]|$/.exec(text)!.index)

/** The start of a note as a whole one, with its text and the parts that are complete. */
function closed(start: string): string | undefined {
  if (start.includes('<![CDATA[') && !start.includes('</content>')) return `${start.split(']]>')[0]!}]]></content>${endTag}`
  const ends = ['content', 'tag', 'note-attributes', 'task', 'resource'].map((name) => (start.includes(`</${name}>`) ? start.lastIndexOf(`</${name}>`) + name.length + 3 : 0))
  return Math.max(...ends) ? start.slice(0, Math.max(...ends)) + endTag : undefined
}

function parsed(whole: string): NoteElement {
  const { text, data } = withoutData(whole)
  const parse = (xml: string) => new DOMParser().parseFromString(xml, 'text/xml')
  const xml = parse(text)
  return xml.querySelector('parsererror') ? { xml: parse(mended(text)), source: whole, data, isDamaged: true } : { xml, source: whole, data }
}

/** Takes the files out of a note. The command's XML parser needs seconds for each megabyte. */
function withoutData(note: string): { text: string; data: string[] } {
  const data: string[] = []
  const [first, ...others] = note.split('<data encoding="base64">')
  const parts = others.map((part) => {
    const end = part.indexOf('</data>')
    const base64 = part.slice(0, end)
    return end < 0 || base64.includes('&') || base64.includes('<') ? `<data>${part}` : `<data at="${data.push(base64) - 1}">${part.slice(end)}`
  })
  return { text: first + parts.join(''), data }
}

/** Without the usual mistakes: control characters, and `&` that begins no entity of XML. */
const mended = (text: string) => text.replace(/(?![\t\n\r])\p{Cc}/gu, '').replace(/<!\[CDATA\[[^]*?\]\]>|&(?!(?:amp|lt|gt|quot|apos|#\w+);)/g, (found) => (found === '&' ? '&amp;' : found))
