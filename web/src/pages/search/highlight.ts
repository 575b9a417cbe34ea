import { fold } from '@/ui/fold'

export interface Segment {
  text: string
  hit: boolean
}

/** Splits a text at the words of a query, by the rules of the search: case and accents do not matter. */
export function marked(text: string, query: string): Segment[] {
  const hits = hitsIn(text, query.split(/\s+/).map((word) => fold(word).text).filter(Boolean))
  const segments: Segment[] = []
  let end = 0
  for (const [from, to] of hits) {
    segments.push({ text: text.slice(end, from), hit: false }, { text: text.slice(from, to), hit: true })
    end = to
  }
  segments.push({ text: text.slice(end), hit: false })
  return segments.filter((segment) => segment.text !== '')
}

/** The places of the words, in order and apart. Where several begin, the longest counts. */
function hitsIn(text: string, words: string[]): [from: number, to: number][] {
  const folded = fold(text)
  const hits: [number, number][] = []
  words.sort((a, b) => b.length - a.length)
  for (let at = 0; at < folded.text.length; ) {
    const word = words.find((word) => folded.text.startsWith(word, at))
    if (word) hits.push([folded.origin[at]!, folded.origin[at + word.length]!])
    at += word?.length ?? 1
  }
  return hits
}
