import { EditorState } from '@codemirror/state'
import type { Words } from '@/lib/merging/words'
import { detachedState } from '../editor/detached'
import { VisibleText } from '../editor/marks/visible'
import { pairsOf } from './pairs'

interface Word {
  text: string
  at: number
}

/** Words, and each sign and space. The page has other line breaks than the source. */
const characters = /([\p{L}\p{N}\p{M}]+|[^\n])/gu
/** Only words, and not those in the addresses of links. */
const wordsAlone = /\]\([^()\s]{0,2000}\)|([\p{L}\p{N}\p{M}]+)/gu

const wordsOf = (text: string, pattern: RegExp): Word[] =>
  [...text.matchAll(pattern)].filter(([, word]) => word).map(({ 0: word, index }) => ({ text: word, at: index }))

/**
 * Finds characters of a Markdown text on its page, and back. What Write shows is nearly the page's text, and knows
 * where its characters are in the source. Unless `isExact`, it finds only words, in a quarter of the time.
 */
export class Alignment {
  private readonly visible: VisibleText
  private readonly written: Word[]
  private readonly rendered: Word[]
  /** The index of the same word on the other side. */
  private readonly toRendered = new Map<number, number>()
  private readonly toWritten = new Map<number, number>()

  constructor(source: string, rendered: string, isExact = true) {
    const all = { from: 0, to: source.length }
    const pattern = isExact ? characters : wordsAlone
    this.visible = isExact
      ? new VisibleText(detachedState(source), all)
      : new VisibleText(EditorState.create({ doc: source }), all, [])
    this.written = wordsOf(this.visible.text, pattern)
    this.rendered = wordsOf(rendered, pattern)
    const texts = (words: Word[]) => words.map(({ text }) => text)
    for (const [a, b] of pairsOf(texts(this.written), texts(this.rendered))) {
      this.toRendered.set(a, b)
      this.toWritten.set(b, a)
    }
  }

  /** Undefined if the rendered text does not have the words. */
  inRendered({ from, to }: Words): Words | undefined {
    const words = { from: this.visible.offsetAt(from), to: this.visible.offsetAt(to) }
    return translated(words, this.written, this.rendered, this.toRendered)
  }

  /** Undefined if the source does not have this part of the rendered text. */
  inSource(words: Words): Words | undefined {
    const found = translated(words, this.rendered, this.written, this.toWritten)
    return found && this.visible.sourceOf(found.from, found.to)
  }
}

function translated({ from, to }: Words, here: Word[], there: Word[], index: Map<number, number>): Words | undefined {
  if (from >= to) return undefined
  let first = indexAfter(here, from)
  let last = indexAfter(here, to - 1, true)
  while (first <= last && !index.has(first)) first++
  while (first <= last && !index.has(last)) last--
  if (first > last) return undefined
  const [a, b] = [here[first]!, here[last]!]
  return {
    from: there[index.get(first)!]!.at + Math.max(0, from - a.at),
    to: there[index.get(last)!]!.at + Math.min(b.text.length, to - b.at),
  }
}

/** The first word that ends after a position, or the last one that begins at it or before. */
function indexAfter(words: Word[], position: number, before = false): number {
  let [low, high] = [0, words.length]
  while (low < high) {
    const middle = (low + high) >> 1
    const { at, text } = words[middle]!
    if (before ? at <= position : at + text.length <= position) low = middle + 1
    else high = middle
  }
  return before ? low - 1 : low
}
