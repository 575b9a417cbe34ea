import { linkTo } from '@/lib/markdown/links'

/** What a link in a text says about a file. */
export interface FileLink {
  id: string
  width?: number
  height?: number
}

const address = /^\/files\/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})(?:#(\d{1,5})x(\d{1,5}))?$/

/** Reads the address of a file: `/files/<id>`, for pictures with their size, as in `#800x600`. */
export function fileAt(href: string): FileLink | undefined {
  const [, id, width, height] = address.exec(href) ?? []
  return id ? { id, ...(width && height ? { width: Number(width), height: Number(height) } : {}) } : undefined
}

/** What a file shows: a picture of this size, or its name with its size in words. */
export type Shown = { width: number; height: number } | string

export const addressFor = (id: string, shown: Shown): string =>
  typeof shown === 'string' ? `/files/${id} "${shown}"` : `/files/${id}#${shown.width}x${shown.height}`

export const markdownFor = (id: string, name: string, shown: Shown): string => (typeof shown === 'string' ? '' : '!') + linkTo(name, addressFor(id, shown))
