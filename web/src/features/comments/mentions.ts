import { mentionLink } from '@/lib/markdown/links'
import { fold } from '@/ui/fold'

/** Somebody who can be mentioned. */
export interface Mentionable {
  id: string
  name: string
  /** All members of a group. */
  group?: boolean
  /** Does not see the note. */
  outside?: boolean
  /** Sees the note, and cannot edit it. */
  readOnly?: boolean
}

const mention = /(?<!\\)\[@((?:\\.|[^[\]\\])+)\]\((\/people\/[0-9a-f-]{36}|\/groups\/(?:[0-9a-f-]{36}|everybody))\)/g

/**
 * Markdown with `@Ann` in place of links to people and groups, for a text field. `known` learns the
 * address of each name.
 */
export const withNames = (markdown: string, known: Map<string, string>): string =>
  markdown.replace(mention, (_, escaped: string, address: string) => {
    const name = escaped.replace(/\\(.)/g, '$1')
    known.set(name, address)
    return `@${name}`
  })

/** The opposite: names that are not known stay text. */
export function withLinks(text: string, known: Map<string, string>): string {
  const names = [...known.keys()].sort((a, b) => b.length - a.length)
  if (!names.length) return text
  const any = new RegExp(`@(${names.map((name) => name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('|')})(?![\\p{L}\\p{N}])`, 'gu')
  return text.replace(any, (_, name: string) => mentionLink(name, known.get(name)!))
}

/** What stands between the last @ and the cursor, if a name can begin there. */
export const wantedName = (before: string): string | undefined => /(?:^|[\s(])@([^\s@]*(?: [^\s@]+)?)$/u.exec(before)?.[1]

/** The first of whose name a part begins so. */
export function matching<T extends Mentionable>(people: T[], wanted: string, most = 6): T[] {
  const begin = fold(wanted).text
  return people.filter(({ name }) => ` ${fold(name).text}`.includes(` ${begin}`)).slice(0, most)
}
