import { dateOf } from '../convert/dates'
import { decoded, folderOf, notionIdOf, plainly } from '../read/paths'
import type { Link } from '../convert/links'

export const hasScheme = (address: string): boolean => /^(?:[a-z][a-z0-9+.-]*:|\/\/)/i.test(address)

/** The alias of a day's page, for all spellings of its date. */
export function dayAlias(date: Date | undefined): string[] {
  return date ? [`day:${date.getFullYear()}-${date.getMonth() + 1}-${date.getDate()}`] : []
}

/** The alias of a row in this table of Notion. Without its page, an export does not have its id. */
export function rowAlias(table: string, title: string): string[] {
  const database = notionIdOf(table)
  return database ? [`notion:${database}/${plainly(title)}`] : []
}

/** How programs link their own notes, and the aliases that such a link means. The surest one is first. */
const programs: [RegExp, (id: string, text: string) => string[]][] = [
  // An export has no ids. The text of such a link is the title, unless somebody changed it.
  [/^(?:evernote:\/+view\/|https?:\/\/(?:\w+\.)?evernote\.com\/(?:note\/|shard\/\w+\/nl\/))(?:.*?([0-9a-f-]{36}))?/i, (id, text) => [`evernote:${id || text}`, `evernote title:${plainly(text)}`]],
  [/^https?:\/\/(?:[\w-]+\.)?notion\.(?:so|site|com)\/[^?#]*([0-9a-f]{32})/, (id) => [`notion:${id}`]],
  [/^\/doc\/([^/#?]+)-\w{10}(?:$|[#?])/, (slug, text) => [`title:${plainly(decoded(slug))}`, `title:${plainly(text)}`]],
  [/^(?:https?:\/\/[^/]+)?\/[^?]*(?:spaces\/[^/]+\/pages\/|viewpage\.action\?pageId=)(\d+)/, (id) => [`confluence:${id}`]],
  [/^(?:https?:\/\/[^/]+)?(?:\/[\w-]+)?\/display\/([^/~]+\/[^/?#]+)/, (page) => [`confluence title:${decoded(page).split('/').map(plainly).join('/')}`]],
  [/^(?:bear|joplin):\/\/x-callback-url\/open-?note\?(?:.*&)?(?:id|title)=([^&]+)/i, (id) => [decoded(id)]],
]

/** The aliases that a link may mean, if it leads to no path. */
export function aliasesFor({ address, to, text, byName }: Link): string[] {
  if (byName) return [to, ...dayAlias(dateOf(to))]
  for (const [pattern, aliases] of programs) {
    const found = pattern.exec(address)
    if (found) return aliases(found[1] ?? '', text)
  }
  const page = !hasScheme(address) && notionIdOf(to)
  return page ? [`notion:${page}`, ...rowAlias(`${folderOf(to).slice(0, -1)}.csv`, text)] : []
}

/** Whether a link is of no use unless the export has its target. Paths of this app are of use. */
export function needsTarget({ address, to, part, byName }: Link): boolean {
  if (byName) return !!to || part.startsWith('^')
  if (hasScheme(address)) return /^(?:evernote|bear|joplin):|^https?:\/\/(?:\w+\.)?evernote\.com\/(?:note|shard)\//.test(address)
  return !!to && !/^\/(?:n|files|people|groups)\//.test(address)
}
