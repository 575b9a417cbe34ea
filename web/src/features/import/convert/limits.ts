import { markdownOfText } from '@/lib/markdown/text'
import type { Value } from '@/lib/properties/value'
import { type Found, paragraphs } from './note'
import { withProperties } from './properties'

/** Limits of a note, as in the API. */
const [maxTitle, maxBody, maxTags, maxTag] = [300, 1 << 20, 32, 64]

/** A letter has at most three bytes. */
export const isTooLong = (body: string): boolean => body.length * 3 > maxBody && new Blob([body]).size > maxBody

/** Keeps title and tags within the limits. Properties get those that do not fit. */
export function fitted(found: Found): Found {
  const whole = oneLine(found.title)
  const title = cut(whole, maxTitle)
  const tags = new Map<string, string>()
  const others: string[] = []
  for (const tag of found.tags.map(oneLine).filter(Boolean)) {
    const short = cut(tag, maxTag)
    const key = short.toLowerCase()
    if (!tags.has(key) && tags.size < maxTags) tags.set(key, short)
    if (!tags.has(key) || short !== tag) others.push(tag)
  }
  const within = { ...found, title, tags: [...tags.values()] }
  if (title === whole && !others.length) return within
  // Without front matter, a long title is the first line of the text.
  const isText = title !== whole && !found.hasFrontMatter
  const added: [string, Value][] = []
  if (title !== whole && !isText) added.push(['title', whole])
  if (others.length) added.push(['tags', others])
  return {
    ...within,
    properties: withProperties(found.properties, added),
    body: isText ? paragraphs(markdownOfText(whole), found.body) : found.body,
    losses: [...(found.losses ?? []), { why: 'shortened' }],
  }
}

const oneLine = (text: string) => text.replace(/[\p{Cc}\s]+/gu, ' ').trim()
const cut = (text: string, letters: number) => (text.length > letters ? [...text].slice(0, letters).join('') : text)

/** Dates that the API takes: in their order, and not in the future. */
export function datesOf({ createdAt, updatedAt }: Partial<Found>): { createdAt: Date; updatedAt: Date } {
  const now = Date.now() - 60_000 // this clock may be ahead of the server's
  const updated = Math.min((updatedAt ?? createdAt)?.getTime() ?? now, now)
  return { createdAt: new Date(Math.min(createdAt?.getTime() ?? updated, updated)), updatedAt: new Date(updated) }
}
