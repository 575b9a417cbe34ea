// The front matter of an imported note: a block of properties, and further sections for what does not fit into one.
// Members see those sections as text. Public links withhold all of it.
import { findBlock, fourthDash } from '@/lib/markdown/frontMatter'
import { isTooLarge, propertiesIn } from '@/lib/properties/read'
import { isName, setProperty } from '@/lib/properties/set'
import { isSameValue, textsOf, type Value } from '@/lib/properties/value'
import { relinkExact } from './exportedLinks'
import { fencedSection, splitSections } from './formats/sections'
import type { Found } from './note'
import { type Link, relink } from './links'

/** `isInText` is true in a section that members see as text. */
type Replace = (link: Link, isInText?: boolean) => string | undefined

const wholeLink = /^!?(?:\[\[[^[\]\n]+\]\]|\[(?:[^[\]\\]|\\.)*\]\((?:<[^<>\n]*>|\S+)\))$/
const wikiLink = /!?\[\[[^[\]\n]+\]\]/g

/** Adds properties to front matter, and replaces none: a name that is in use gets a number. */
export function withProperties(front: string | undefined, added: (readonly [string, Value])[]): string | undefined {
  const refused: string[] = []
  let text = front ?? ''
  for (const [wanted, value] of added) {
    const names = new Set(findBlock(text).entries.map(({ name }) => name))
    let name = wanted
    for (let count = 2; names.has(name); count++) name = `${wanted} ${count}`
    const next = text && !names.size ? undefined : setProperty(text, name, value)
    if (next === undefined) refused.push(lineOf(name, value))
    else text = next
  }
  // Without the empty line, the closing fence would make a heading.
  return text + (refused.length ? fencedSection(`${refused.join('\n')}\n`) : '') || undefined
}

/** Further lines are indented, so that none is a fence. */
const lineOf = (name: string, value: Value) =>
  `${isName(name) ? name : JSON.stringify(name)}: ${textsOf(value).join(', ')}`.replace(/\r\n?|\n/g, '\n  ')

/** Reports front matter that is not one block of properties, and text that public links take for such. */
export function withPropertyLosses(found: Found): Found {
  const { properties = '', losses = [] } = found
  // Without its title, a text may begin with a divider. What follows must not become properties.
  const hasSection = !found.isExact && splitSections(found.body).sections.length > 0
  if (!hasSection && findBlock(properties).text === properties && !isTooLarge(properties)) return found
  const body = hasSection && findBlock(found.body).text ? fourthDash + found.body : found.body
  return { ...found, body, losses: [...losses, { why: 'partly', cause: 'frontMatter', isInText: true }] }
}

/** Like `relink`, for front matter. In the block, a value is a link only as a whole. */
export function relinkProperties({ properties = '', isExact }: Found, replace: Replace): string {
  function relinked(text: string): string {
    if (isExact) return relinkExact(text, replace)
    return wholeLink.test(text) ? relink(text, replace) : text
  }
  const before = findBlock(properties)
  let block = before.text
  for (const { name, value: typed = '' } of propertiesIn(before)) {
    const value = isExact ? typed : splitLinks(typed)
    const other = Array.isArray(value) ? value.map(relinked) : relinked(value)
    if (!isSameValue(value, other)) block = setProperty(block, name, other) ?? block
  }
  const rest = properties.slice(before.text.length)
  if (isExact) return eachLine(block + rest, relinked)
  return block + eachLine(rest, (line) => relink(line, (link) => replace(link, true)))
}

/** Leaves out the indentation, which Markdown would take for code. */
const eachLine = (text: string, change: (line: string) => string) => text.replace(/\S.*/g, change)

/** `[[A]], [[B]]` is meant as a list. */
function splitLinks(value: Value): Value {
  return typeof value === 'string' && /^[, ]+$/.test(value.replace(wikiLink, ''))
    ? (value.match(wikiLink) ?? value)
    : value
}

/** A value such as `scans/deal.pdf` may name a file. */
const likePath = /^[^[\]:|#\n]+\.(?!md$)[a-z]\w{1,4}$/i

/** Includes links that may lead to files and that `relinkProperties` leaves as they are, such as nested ones. */
export function linksInProperties(found: Found): Link[] {
  const links: Link[] = []
  const add = (link: Link) => void links.push({ ...link, withAddress: undefined })
  const addFile = (link: Link) => (/\.[a-z]\w*$/i.test(link.to) ? add(link) : undefined)
  relinkProperties(found, add)
  if (found.isExact) return links
  for (const { value, source } of propertiesIn(findBlock(found.properties ?? ''))) {
    for (const text of textsOf(value ?? source)) {
      if (likePath.test(text)) add({ address: text, to: text, part: '', text: '', byName: true, isOptional: true })
      else eachLine(text, (line) => relink(line, addFile))
    }
  }
  return links
}
