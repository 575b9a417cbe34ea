// An export adapts views to its files, in services/note/internal/export/view.go. This reverses it.
import { replaceViews } from '@/lib/markdown/view'
import { scope } from '@/lib/properties/filter'
import { withoutPrefix } from './formats/exported'
import { type Link, linkAt } from './links'

const childrenFilter = /this\.file\.path == file\.folder \+ ["']\.md["']/g
const sourceFilter = /file\.(?:inFolder\(|folder *==) *["']\[\]\(/
/** Its path begins in the folder of the note's children. */
const noteLink = /\]\(\.\.\/([^\s()]+\.md)\)/g

/** `replace` returns the address for a link, or undefined to keep it. */
export function restoreViews(body: string, replace: (link: Link) => string | undefined): string {
  function relinked(all: string, path: string): string {
    const address = replace({ ...linkAt(path, ''), withAddress: (other) => other })
    return address ? `](${address})` : all
  }
  return replaceViews(body, (view) => {
    const scoped = view.replace(childrenFilter, scope)
    const isOurs = scoped !== view || sourceFilter.test(view)
    return isOurs ? scoped.replace(noteLink, relinked).replace(/\w+/g, withoutPrefix) : view
  })
}
