// The functions that read what people write. Those that they call are covered with them.
import { ensureSyntaxTree } from '@codemirror/language'
import { ChangeSet, EditorState } from '@codemirror/state'
import { GFM, parser } from '@lezer/markdown'
import createMarkdownIt from 'markdown-it'
import footnotes from 'markdown-it-footnote'
import { parseDocument } from 'yaml'
import { Alignment } from '@/features/comments/alignment'
import { piecesOf } from '@/features/editor/marks/pieces'
import { numberedLists } from '@/features/editor/lists/count'
import { definitionOf } from '@/features/editor/marks/definitions'
import { readMarks } from '@/features/editor/marks/read'
import { changeSameWords } from '@/features/editor/history/sameWords'
import { FrontMatter } from '@/features/import/convert/formats/frontMatter'
import { compared } from '@/features/reader/compare'
import { calloutIn } from '@/lib/markdown/callouts'
import { directionOf } from '@/lib/markdown/direction'
import { datesIn } from '@/lib/markdown/due'
import { labelsIn } from '@/lib/markdown/faithful'
import { blanked, blockIn } from '@/lib/markdown/frontMatter'
import { namesOf, outlineOf } from '@/lib/markdown/headings'
import { markdownOfText } from '@/lib/markdown/text'
import { fencedLines, Masked } from '@/lib/markdown/masked'
import { excerptOf, oneLine, plain, preview } from '@/lib/markdown/plain'
import { markdown } from '@/lib/markdown/render'
import { noteLanguage } from '@/lib/markdown/syntax'
import { tickOf } from '@/lib/markdown/tasks'
import { checksumOf } from '@/lib/merging/checksum'
import { changes } from '@/lib/merging/diff'
import { textOf } from '@/lib/merging/text'
import { markdownOf } from '@/lib/paste/convert'
import { scope } from '@/lib/properties/filter'
import { withPropertyList } from '@/lib/properties/read'
import { setProperty } from '@/lib/properties/set'
import { hasView } from '@/lib/markdown/view'
import { labelOf } from '@/lib/properties/value'
import { readViews } from '@/lib/properties/view'
import { exclusionsIn } from '@/pages/search/exclusions'
import { marked } from '@/pages/search/highlight'

export type Read = (text: string) => unknown

export interface Reader {
  name: string
  read: Read
  /** The larger of the two sizes, in characters. */
  size?: number
  /** Its parser without our code. If that grows too fast and has a tenth of the cost, the text is only printed. */
  library?: Read
}

const [bareReader, bareEditor] = [createMarkdownIt({ linkify: true }).use(footnotes), parser.configure(GFM)]
const markdownIt: Read = (text) => bareReader.render(text)
const lezer: Read = (text) => bareEditor.parse(text)
const yaml: Read = (text) => parseDocument(text, { logLevel: 'silent', uniqueKeys: false, prettyErrors: false })

const asValue = (text: string) => `---\nkey: ${text.replaceAll('\n', '\n ')}\n---\n`
const yamlValue: Read = (text) => yaml(asValue(text))
const edited = (text: string) => `x ${text} y`

function editorMarks(doc: string): unknown {
  const unparsed = EditorState.create({ doc, extensions: noteLanguage })
  ensureSyntaxTree(unparsed, doc.length, 1e6)
  const { state } = unparsed.update()
  return [readMarks(state, 0, doc.length), definitionOf(state, 'a')]
}

function sameWords(text: string): unknown {
  const typed = (from: number) => ChangeSet.of({ from, insert: 'a' }, text.length)
  return changeSameWords(textOf(text), typed(text.length >> 1), typed(text.length))
}

const asHtml = (text: string) => `<p><b>a${markdown.utils.escapeHtml(text)}</b>a</p>`
const asFragment = (text: string) => document.createRange().createContextualFragment(asHtml(text))

export const readers: Reader[] = [
  { name: 'findBlock, blockIn, blanked', read: (text) => [blanked(text), blockIn(textOf(text))], size: 60_000 },
  { name: 'propertiesIn', read: withPropertyList, library: yaml },
  { name: 'setProperty, old value', read: (text) => setProperty(asValue(text), 'key', 'a'), library: yamlValue },
  { name: 'setProperty, new value', read: (text) => setProperty('', 'key', text) },
  { name: 'labelOf', read: labelOf },
  { name: 'FrontMatter of the import', read: (text) => new FrontMatter(text).properties(), library: yaml },
  { name: 'readViews, hasView', read: (text) => [readViews(text), hasView(text)], library: yaml },
  { name: 'readFilter', read: (text) => readViews(JSON.stringify({ filters: { and: [scope, text] } })) },
  { name: 'tickOf', read: (text) => tickOf(textOf(text), 0), library: markdownIt },
  { name: 'datesIn', read: datesIn },
  { name: 'plain', read: plain },
  { name: 'oneLine', read: oneLine },
  { name: 'excerptOf, preview', read: (text) => preview({ title: 'a', excerpt: excerptOf(text) }) },
  { name: 'outlineOf, namesOf', read: (text) => namesOf(outlineOf(text)), library: markdownIt },
  { name: 'Masked', read: (text) => new Masked(text).shown(), library: markdownIt },
  { name: 'fencedLines', read: (text) => fencedLines(text.split('\n')) },
  { name: 'calloutIn, directionOf', read: (text) => [calloutIn(`[!a]${text}`), directionOf(text)] },
  { name: 'labelsIn', read: (text) => labelsIn(text, String), size: 60_000 },
  { name: 'changes, checksumOf', read: (text) => [changes(text, edited(text)), checksumOf(textOf(text))] },
  { name: 'changeSameWords', read: sameWords },
  { name: 'Alignment', read: (text) => new Alignment(text, edited(text)), library: lezer },
  { name: 'marked, exclusionsIn', read: (text) => [marked(text, 'a é'), exclusionsIn(text)] },
  { name: 'compared', read: (text) => compared(asFragment(text), asFragment(edited(text))), size: 3_000 },
  { name: 'render', read: (text) => markdown.render(text), library: markdownIt },
  { name: 'markdownOf', read: (text) => markdownOf(asHtml(text)), library: lezer },
  { name: 'markdownOfText', read: (text) => [markdownOfText(text), markdownOfText(text, 'link')] },
  { name: 'noteLanguage, numberedLists', read: numberedLists, library: lezer },
  { name: 'readMarks, definitionOf', read: editorMarks, library: lezer },
  { name: 'piecesOf', read: piecesOf, library: lezer },
]
