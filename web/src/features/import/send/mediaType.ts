import { getMimeType } from '@zip.js/zip.js'

/** A file with the type that its name says. Files from zip files have none. */
export const typed = (content: Blob, name: string): Blob => (content.type ? content : content.slice(0, content.size, getMimeType(name)))
