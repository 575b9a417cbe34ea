import type { LinkedNote } from '@/api/gen/user'
import { shortId } from '@/api/shortId'

/** What the gateway writes into a page of a site. */
interface SitePage {
  secret: string
  note: LinkedNote
  /** The relative address of each note in the navigation, by its id. */
  addresses: Record<string, string>
}

const json = document.head.querySelector('[data-site-page]')?.textContent

/** Undefined on the page of a secret link. */
export const site = json ? (JSON.parse(json) as SitePage) : undefined

/** The address of another note of this link or site. */
export function addressOf(id: string): string {
  return site ? (site.addresses[id] ?? shortId(id)) : `${location.pathname}?note=${id}`
}

/** The path of a file of this page, if it is a site's. Such a file needs no key. */
export function siteFilePath(id: string): string | undefined {
  return site?.note.id && new URL(`files/${site.note.id}/${id}`, location.href).pathname
}
