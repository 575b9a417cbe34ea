import { commonmarkLanguage, markdown } from '@codemirror/lang-markdown'
import {
  type BlockParser,
  type DelimiterType,
  GFM,
  InlineContext,
  type InlineParser,
  type LeafBlockParser,
  Table,
} from '@lezer/markdown'
import { leadingBox } from './box'
import type { StateInline } from 'markdown-it'
import { emptyItemLine } from './emptyItems'
import { formulaAt } from './formulas'
import { plainSignsAt } from './highlights'
import { languageOf } from './languages'
import { type Format, Pairing } from './pairing'
import { markdown as reader } from './render'
import { foldIn, lineBreakAt, pictureAt } from './tags'

const code = (mark: string) => mark.charCodeAt(0)

/** The reader's view of a text that the editor parses. */
interface View {
  state: StateInline
  /** If it is one link, the end of that link's text. */
  textEnd: number
  pairing: Pairing
  /** How many runs of marks and opening brackets it has had. */
  count: number
}

/** Behind so many, the rest of a paragraph is text, because each key parses all of it again. */
const maxCount = 50_000

const views = new WeakMap<InlineContext, View>()

function viewOf(cx: InlineContext): View {
  const view = views.get(cx) ?? {
    state: new reader.inline.State(cx.text, reader, {}, []),
    textEnd: -1,
    pairing: new Pairing(cx),
    count: 0,
  }
  views.set(cx, view)
  return view
}

/** Counts one more, and tells whether it is within the limit. */
function admit(cx: InlineContext): boolean {
  const view = viewOf(cx)
  view.count++
  return view.count <= maxCount
}

/** The end of what the reader takes for one piece at this place. */
function endOf(cx: InlineContext, pos: number): number {
  const { state } = viewOf(cx)
  state.pos = pos - cx.offset
  reader.inline.skipToken(state)
  return state.pos + cx.offset
}

/** Adds a run of marks. The reader decides whether it can open and close. */
function addMarks(cx: InlineContext, from: number, format: Format, canSplitWord: boolean): number {
  if (!admit(cx)) return cx.end
  const { state, textEnd, pairing } = viewOf(cx)
  // An end before the marks would make a run of length 0, and the parser would never go on.
  state.posMax = (textEnd > from ? textEnd : cx.end) - cx.offset
  const { can_open, can_close, length } = state.scanDelims(from - cx.offset, canSplitWord)
  state.posMax = cx.text.length
  const [sign, to, size] = [cx.char(from), from + length, format === 'Emphasis' ? length : 1]
  pairing.add({ format, sign, size, left: size, from, to, opens: can_open, closes: can_close })
  return to
}

const emphasis: InlineParser = {
  name: 'Emphasis',
  parse(cx, next, pos) {
    if (next === code('*')) return addMarks(cx, pos, 'Emphasis', true)
    return next === code('_') ? addMarks(cx, pos, 'Emphasis', false) : -1
  },
}

const strikethrough: InlineParser = {
  name: 'Strikethrough',
  parse(cx, next, pos) {
    if (next !== code('~')) return -1
    let end = pos + 1
    while (cx.char(end) === next) end++
    return (end - pos) % 2 ? pos + 1 : addMarks(cx, pos, 'Strikethrough', true) // an odd one is text
  },
}

const highlight: InlineParser = {
  name: 'Highlight',
  parse(cx, next, pos) {
    if (next !== code('=')) return -1
    const plain = plainSignsAt(cx.text, pos - cx.offset)
    return plain ? pos + plain : addMarks(cx, pos, 'Highlight', true)
  },
}

const inlineCode: InlineParser = {
  name: 'InlineCode',
  parse(cx, next, pos) {
    if (next !== code('`')) return -1
    let start = pos + 1
    while (cx.char(start) === next) start++
    const end = endOf(cx, pos)
    if (end <= start) return start
    const size = start - pos
    return cx.addElement(cx.elt('InlineCode', pos, end, [cx.elt('CodeMark', pos, start), cx.elt('CodeMark', end - size, end)]))
  },
}

/** Skips spaces that are no line break. The parser would look for their end again from each of them. */
const spaces: InlineParser = {
  name: 'Spaces',
  after: 'HardBreak',
  parse(cx, next, pos) {
    if (next !== code(' ')) return -1
    let end = pos + 1
    while (cx.char(end) === next) end++
    return end
  },
}

/** The second part of a link whose address is elsewhere in the note: `[text][label]`. `[^1]` is a footnote. */
const reference = /^\[(?!\^)(?:\\.|[^[\]\\])+\](?!\()/

/** Where a link or an image ends, and where its text does, if the reader finds one here. */
function linkAt(cx: InlineContext, pos: number, mark: string): { textEnd: number; end: number } | undefined {
  const label = pos + mark.length
  const endsAtLink = mark === '[' // only an image can have a link in it
  const textEnd = reader.helpers.parseLinkLabel(viewOf(cx).state, label - 1 - cx.offset, endsAtLink) + cx.offset
  if (textEnd < label) return undefined // beyond its limit of nesting, the reader skips the rest as one piece
  const end = endOf(cx, pos)
  if (end > pos + 1) return { textEnd, end: Math.max(end, textEnd + 1) }
  const second = textEnd > label && reference.exec(cx.slice(textEnd + 1, textEnd + 1000))
  return second ? { textEnd, end: textEnd + 1 + second[0].length } : undefined
}

/** How many links and images may be in each other, and how many are around the text that is being parsed. */
const maxLinkDepth = 3
let linkDepth = 0

/** Each link is parsed as a text of its own, because at its end the parser looks at all that is before it. */
function addLink(cx: InlineContext, pos: number, mark: string, type: DelimiterType): number {
  if (!admit(cx)) return cx.end
  const found = linkAt(cx, pos, mark)
  if (!found) return -1
  const isWholeText = pos === cx.offset && found.end === cx.end
  if (isWholeText) {
    viewOf(cx).textEnd = found.textEnd
    return cx.addDelimiter(type, pos, pos + mark.length, true, false)
  }
  if (linkDepth === maxLinkDepth) return -1
  if (mark === '[' && cx.text.startsWith('[')) viewOf(cx).textEnd = -1 // a link around another one is text
  linkDepth++
  try {
    for (const element of cx.parser.parseInline(cx.slice(pos, found.end), pos)) cx.addElement(element)
  } finally {
    linkDepth--
  }
  return found.end
}

const link: InlineParser = {
  name: 'Link',
  parse: (cx, next, pos) => (next === code('[') ? addLink(cx, pos, '[', InlineContext.linkStart) : -1),
}

const image: InlineParser = {
  name: 'Image',
  parse(cx, next, pos) {
    if (next !== code('!') || cx.char(pos + 1) !== code('[')) return -1
    return addLink(cx, pos, '![', InlineContext.imageStart)
  },
}

/** A closing bracket that ends no link is text. */
const bracket: InlineParser = {
  name: 'Bracket',
  before: 'LinkEnd',
  parse(cx, next, pos) {
    if (next !== code(']')) return -1
    const view = viewOf(cx)
    if (view.textEnd !== pos) return pos + 1
    view.pairing = new Pairing(cx) // the link takes its open marks with it
    return -1
  },
}

const address = /(https?:(?=\/\/)|mailto:)|(?!\.)(?:[a-z\d.+-]|_(?=[a-z\d])){1,64}@[^\s*_~@]{1,255}/iy

/** Addresses without marks, as far as the reader makes them links. */
const autolink: InlineParser = {
  name: 'Autolink',
  parse(cx, next, pos) {
    if (next > code('z') || next < code('+') || /[a-z\d]/i.test(cx.slice(pos - 1, pos))) return -1
    address.lastIndex = pos - cx.offset
    const [start, scheme] = address.exec(cx.text) ?? []
    if (!start) return -1
    if (scheme) {
      const length = reader.linkify.testSchemaAt(cx.text, scheme, address.lastIndex)
      return length ? cx.addElement(cx.elt('URL', pos, pos + scheme.length + length)) : -1
    }
    const found = reader.linkify.match(start)?.[0]
    return found?.index === 0 ? cx.addElement(cx.elt('URL', pos, pos + found.lastIndex)) : -1
  },
}

/** `$a$` and `$$a$$`, as the reader draws them. */
const formula: InlineParser = {
  name: 'Formula',
  parse(cx, next, pos) {
    const found = next === code('$') && formulaAt(cx.text, pos - cx.offset)
    if (!found) return -1
    const [end, size] = [pos + found.length, found.isBlock ? 2 : 1]
    return cx.addElement(cx.elt('Formula', pos, end, [cx.elt('FormulaMark', pos, pos + size), cx.elt('FormulaMark', end - size, end)]))
  },
}

const angled = /^<(?:(?:https?|mailto|tel):[^\s<>]+|[^\s<>@]+@[^\s<>@]+)>/i

/** Addresses in angle brackets, line breaks and pictures. Other HTML tags are text, as in the reader. */
const noTags: InlineParser = {
  name: 'HTMLTag',
  parse(cx, next, pos) {
    if (next !== code('<')) return -1
    const lineBreak = lineBreakAt(cx.text, pos - cx.offset)
    if (lineBreak) return cx.addElement(cx.elt('HardBreak', pos, pos + lineBreak))
    const picture = pictureAt(cx.text, pos - cx.offset)
    if (picture) return cx.addElement(cx.elt('Image', pos, pos + picture.length))
    const length = angled.exec(cx.slice(pos, cx.end))?.[0].length
    if (!length || endOf(cx, pos) !== pos + length) return -1
    const end = pos + length
    const parts = [cx.elt('LinkMark', pos, pos + 1), cx.elt('URL', pos + 1, end - 1), cx.elt('LinkMark', end - 1, end)]
    return cx.addElement(cx.elt('Autolink', pos, end, parts))
  },
}

/** A line with the tags of a part that can be folded. */
const fold: BlockParser = {
  name: 'Fold',
  parse(cx, line) {
    const found = foldIn(line.text.slice(line.pos))
    if (!found) return false
    const start = cx.lineStart + line.pos
    let to = start
    const parts = found.flatMap((part, index) => {
      const from = to
      to += part.length
      if (!part) return []
      const name = ['FoldMark', 'FoldMark', 'FoldTitle', 'FoldMark', 'FoldText', 'FoldMark'][index]!
      return cx.elt(name, from, to, name === 'FoldMark' ? [] : cx.parser.parseInline(part, from))
    })
    cx.addElement(cx.elt('Fold', start, to, parts))
    cx.nextLine()
    return true
  },
  endLeaf: (_, line) => foldIn(line.text.slice(line.pos)) !== undefined,
}

/**
 * An item that has no text yet ends the paragraph above it. In CommonMark, it continues that
 * paragraph or makes it a heading, until its first letter is typed.
 */
const emptyItem: BlockParser = {
  name: 'EmptyItem',
  endLeaf: (_, line) => emptyItemLine.test(line.text.slice(line.pos)),
}

/** Below a bullet, a list may begin with any number, as in the reader. */
const numberBelowItem: BlockParser = {
  name: 'NumberBelowItem',
  endLeaf: (cx, line) =>
    cx.parentType().name === 'ListItem' && !line.baseIndent && /^ {0,3}\d{1,9}[.)] /.test(line.text),
}

/** As in the reader. A list and its item are two levels. */
const maxNesting = 100

/** The rest of a line below so many blocks is text. The parser would read all of it again for each further one. */
const tooDeep: BlockParser = {
  name: 'TooDeep',
  before: 'LinkReference',
  parse(cx, line) {
    if (cx.depth <= maxNesting) return false
    cx.addElement(cx.elt('Paragraph', cx.lineStart + line.pos, cx.lineStart + line.text.length))
    cx.nextLine()
    return true
  },
}

const gfmTable = Table.parseBlock![0]!

/** GFM's table, whose search for the row of dashes takes quadratic time in the spaces at the start of a line. */
const table: BlockParser = {
  ...gfmTable,
  endLeaf: (cx, line, leaf) => !/^[>\s]{200}/.test(cx.peekLine()) && gfmTable.endLeaf!(cx, line, leaf),
}

/** In place of GFM's tasks, which lack `[/]` and `[-]`. */
const task: BlockParser = {
  name: 'TaskList',
  leaf: (cx, { content }) => (leadingBox.test(content) && cx.parentType().name === 'ListItem' ? taskText : null),
}

const taskText: LeafBlockParser = {
  nextLine: () => false,
  finish(cx, leaf) {
    const { start, content } = leaf
    const parts = [cx.elt('TaskMarker', start, start + 3), ...cx.parser.parseInline(content.slice(3), start + 3)]
    cx.addLeafElement(leaf, cx.elt('Task', start, start + content.length, parts))
    return true
  },
}

/** Markdown as the reader understands it, so that writing looks like reading. */
export const noteLanguage = markdown({
  base: commonmarkLanguage,
  extensions: [
    GFM.map((extension) => (extension === Table ? { ...Table, parseBlock: [table] } : extension)),
    {
      defineNodes: ['Formula', 'FormulaMark', 'Highlight', 'HighlightMark', { name: 'Fold', block: true }, 'FoldMark', 'FoldTitle', 'FoldText'],
      parseBlock: [tooDeep, fold, emptyItem, numberBelowItem, task],
      parseInline: [
        inlineCode, formula, emphasis, strikethrough, highlight, spaces, link, image, bracket, autolink, noTags,
      ],
      remove: ['HTMLBlock'],
    },
  ],
  codeLanguages: languageOf,
  addKeymap: false,
  completeHTMLTags: false,
  pasteURLAsLink: false,
})
