import { markdown } from '@/lib/markdown/render'
import { destination } from '@/lib/paste/links'
import type { Found, Loss, Seen } from '../convert/note'
import { decoded } from '../read/paths'
import { type Link, linksIn } from '../convert/links'
import { someOf } from './problem'
import { lostOrder, lostStructure, structureOf } from './structure'
import { textOf, wordsIn } from './words'

/** The note with losses that name what it lacks of its source: words, numbers, addresses, structure and order. */
export function checked({ seen, ...found }: Found): Found {
  const losses = seen ? lossesOf(found, seen) : []
  return losses.length ? { ...found, losses: [...(found.losses ?? []), ...losses] } : found
}

function lossesOf(found: Found, { text, aside = '', addresses, structure, isSource }: Seen): Loss[] {
  const { title, tags, body, properties = '', hiddenComments = '' } = found
  if (isSource && !aside && !addresses.length && !structure && text.trim() === body.trim()) return []
  const tokens = isSource && !structure ? [] : markdown.parse(body, {})
  const [wanted, there] = [wordsIn(text), wordsIn(isSource ? body : textOf(tokens))]
  const links = addresses.length || structure?.pictures ? linksIn(body) : []
  // Most notes have all words in their order, which is quick to see.
  const isWhole = isSubsequence(wanted, there)
  const all = [...there, ...wordsIn([title, ...tags, properties, hiddenComments].join(' '))]
  const words = isWhole && !aside ? [] : lackingWords([...wanted, ...wordsIn(aside)], all)
  const lacking = [...words, ...lackingAddresses(addresses, links, body)]
  const order = () =>
    isSource ? lostOrder(wordsIn(withoutAddresses(text)), wordsIn(withoutAddresses(body))) : lostOrder(wanted, there)
  return [
    ...(lacking.length ? [{ why: 'partly', cause: 'lacking', detail: someOf(lacking) } as const] : []),
    ...(structure ? lostStructure(structure, { ...structureOf(tokens), pictures: links.filter(({ isPicture }) => isPicture).length }, title) : []),
    ...(isWhole ? [] : order()),
  ]
}

const withoutAddresses = (source: string) => source.replace(/\]\([^()\s]*\)/g, ' ')

function isSubsequence(part: string[], whole: string[]): boolean {
  let at = 0
  return part.every((word) => (at = whole.indexOf(word, at) + 1) > 0)
}

function lackingWords(wanted: string[], there: string[]): string[] {
  const left = new Map<string, number>()
  for (const word of there) left.set(word, (left.get(word) ?? 0) + 1)
  return wanted.filter((word) => left.set(word, (left.get(word) ?? 0) - 1).get(word)! < 0)
}

function lackingAddresses(wanted: string[], links: Link[], body: string): string[] {
  const linked = new Set(links.map(({ address }) => decoded(address)))
  return wanted.filter((address) => !linked.has(decoded(address)) && !body.includes(destination(address.replace(/^mailto:|\/$/g, ''))))
}
