// The paths of files in an export. Folders end with a slash.

export const endingOf = (path: string): string => /\.([a-z0-9]+)$/i.exec(path)?.[1]?.toLowerCase() ?? ''
export const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)
export const stemOf = (path: string): string => nameOf(path).replace(/\.[a-z0-9]+$/i, '')
export const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1)
/** The folder around a folder. Both end with a slash, or are empty. */
export const around = (folder: string): string => folderOf(folder.slice(0, -1))

/** Notion puts a page's id behind its name. */
const notionId = / ([0-9a-f]{32})(?:_all)?$/
export const notionIdOf = (path: string): string | undefined => notionId.exec(stemOf(path))?.[1]

/** What Notion may call the folder of a page: with its id, with the ends of its id, or without. Surest first. */
export function notionFoldersOf(path: string): string[] {
  const id = notionIdOf(path)
  const name = folderOf(path) + stemOf(path).replace(notionId, '')
  return id ? [`${name} ${id}/`, `${name} ${id.slice(0, 4)}-${id.slice(-4)}/`, `${name}/`] : []
}

/** The name of a file or folder without Notion's id, and with the signs that Outline writes as `%2F`. */
export const nameIn = (stem: string): string =>
  stem.replace(notionId, '').replace(/%(?:2F|5C|3A|2A|3F|22|3C|3E|7C)/g, decodeURIComponent)

/** Only the letters and digits, to compare a title with the name of a file. */
export const plainly = (text: string): string =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '')

/** An address without its escapes. One with a bare `%` stays as it is. */
export function decoded(address: string): string {
  try {
    return decodeURIComponent(address)
  } catch {
    return address
  }
}

/** The path that an address leads to from a folder, without a last slash. */
export function resolved(folder: string, to: string): string {
  const parts: string[] = []
  for (const part of (folder + to).split('/')) {
    if (part === '..') parts.pop()
    else if (part && part !== '.') parts.push(part)
  }
  return parts.join('/')
}
