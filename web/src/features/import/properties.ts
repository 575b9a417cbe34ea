// The links in the properties of a note. A value is a link only as a whole.
import { findBlock } from '@/lib/markdown/frontMatter'
import { propertiesIn } from '@/lib/properties/read'
import { setProperty } from '@/lib/properties/set'
import { isSameValue } from '@/lib/properties/value'
import { relinkExact } from './exact'
import type { Found } from './found'
import { type Link, relink } from './links'

const wholeLink = /^!?(?:\[\[[^[\]\n]+\]\]|\[(?:[^[\]\\]|\\.)*\]\((?:<[^<>\n]*>|\S+)\))$/

/** Like `relink`, for the block of a note. */
export function relinkProperties(found: Found, replace: (link: Link) => string | undefined): string {
  function relinked(text: string): string {
    if (found.isExact) return relinkExact(text, replace)
    return wholeLink.test(text) ? relink(text, replace) : text
  }
  let block = found.properties ?? ''
  for (const { name, value = '' } of propertiesIn(findBlock(block))) {
    const other = Array.isArray(value) ? value.map(relinked) : relinked(value)
    if (!isSameValue(value, other)) block = setProperty(block, name, other) ?? block
  }
  return block
}

export function linksInProperties(found: Found): Link[] {
  const links: Link[] = []
  relinkProperties(found, (link) => void links.push({ ...link, withAddress: undefined }))
  return links
}
