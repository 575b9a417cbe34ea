import { calloutOf } from '../../paste/blocks'
import { Masked } from '../code'
import { type Attachment, paragraphs, type Seen } from '../found'
import { attached } from './html'
import { addressesIn, withoutTags, withoutTheirMarks } from './tags'

interface Read {
  body: string
  /** The `#tags` in the text. They stay there, too. */
  tags: string[]
  blocks: Record<string, string>
  attachments: Attachment[]
  seen: Seen
}

/** Obsidian's name of a paragraph, at its end or on a line of its own. `x ^2` is none. */
const blockId = /(?:^|[ \t])\^((?=[\d-]*[a-z]|\d{6})[a-z\d-]{3,})[ \t]*$/gim
const hidden = /%%([^]*?)%%|<!--((?:(?!<!--)[^])*?)-->/g
const dataAddress = /(?<=\]\(|src=")data:image\/[^\s")]+/g
const container = /^ *:::+ *([a-z]*)(.*)$/gim

/** Rewrites what other programs add to Markdown as this app has it. Links are rewritten later. */
export function commonMarkdown(source: string): Read {
  const text = new Masked(source)
  const attachments: Attachment[] = []
  text.replace(dataAddress, (address) => attached(address, undefined, attachments) ?? address)
  const visible = withoutTheirMarks(text.text).replace(blockId, '').replace(container, '$2')
  const seen = { text: text.shown(visible), addresses: addressesIn(text.text), isSource: true }

  const comments: string[] = []
  text.replace(hidden, (_, obsidian?: string, html?: string) => {
    comments.push((obsidian ?? html!).trim())
    return ''
  })
  withoutTags(text)
  const blocks = takeBlocks(text)
  const footnotes: string[] = []
  text.replace(/(?<![\\[])\^\[((?:[^[\]\n]|\[[^[\]\n]*\])+)\](?![(\]])/g, (_, note) => `[^note-${footnotes.push(note)}]`)
  text.replace(/(?<=^|\n\n)\\(?:\n\n|\n?$)/g, () => '') // Outline's empty paragraph
  text.text = withoutContainers(text.text)

  const prose = text.text.replace(/\[\[[^[\]\n]*\]\]|\]\([^()\n]*\)|<[^<>\n]*>/g, '_')
  const tags = prose.match(/(?<=(?:^|\s)#)[\p{N}_-]*\p{L}[\p{L}\p{M}\p{N}_/-]*/gu) ?? []
  const said = paragraphs(...comments)
  const below = [...footnotes.map((note, at) => `[^note-${at + 1}]: ${note}`), ...(said ? [`<details><summary>Comments</summary>\n\n${said}\n\n</details>`] : [])]
  return { body: text.shown(below.length ? paragraphs(text.text, ...below) : text.text), tags, blocks, attachments, seen }
}

/** Removes the names of paragraphs, and returns their texts by these names. */
function takeBlocks(text: Masked): Record<string, string> {
  const blocks: Record<string, string> = {}
  const lines = text.text.split('\n')
  const isText = (line?: string) => !!line?.trim() && !/^\s*(?:[#>|]|[-*+] |\d+\. )/.test(line)
  let free = 0 // the first line that belongs to no named paragraph
  for (const [at, line] of lines.entries()) {
    if (!line.includes('^')) continue
    lines[at] = line.replace(blockId, (found, id: string) => {
      let from = at
      while (from > free && isText(line) && isText(lines[from - 1])) from--
      free = at + 1
      const words = [...lines.slice(from, at), line.replace(found, '')].join(' ')
      blocks[id] = text.shown(words.replace(/^(?:\s*(?:#+|>|[-*+]|\d+\.|\[.\])\s)*/, '')).trim()
      return ''
    })
  }
  text.text = lines.join('\n')
  return blocks
}

/** `:::warning` … `:::`, as Outline, Docmost and HedgeDoc write callouts. */
function withoutContainers(text: string): string {
  if (!text.includes(':::')) return text
  const open = [{ start: '', kind: '', title: '', lines: [] as string[] }]
  for (const line of text.split('\n')) {
    const [start, kind, title = ''] = new RegExp(container.source, 'i').exec(line) ?? []
    if (kind && open.length < 10) open.push({ start: start!, kind, title: title.trim(), lines: [] })
    else if (start && !kind && !title.trim() && open.length > 1) {
      const box = open.pop()!
      const inside = box.lines.join('\n').trim()
      open.at(-1)!.lines.push(box.kind === 'spoiler' ? `<details><summary>${box.title}</summary>\n\n${inside}\n\n</details>\n` : `${calloutOf(box.kind, box.title, inside)}\n`)
    } else open.at(-1)!.lines.push(line)
  }
  return open.flatMap(({ start, lines }) => (start ? [start, ...lines] : lines)).join('\n').replace(/^(>.*|<\/details>)\n\n(\n|$(?![^]))/gm, '$1\n$2')
}
