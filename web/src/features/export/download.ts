import type { Send } from '@/api/http'
import { renderMarkdown } from '@/lib/markdown/render'
import { findBlock } from '@/lib/markdown/frontMatter'

/** Milliseconds that the export of many files may take. */
export const exportTimeout = 30 * 60_000

/** ... and that of a whole workspace. */
export const archiveTimeout = 12 * 60 * 60_000

const hasFiles = (body: string) =>
  !!renderMarkdown(body).querySelector('[data-image^="/files/"], a[href^="/files/"]')

/** The title is a heading below the properties. */
function withTitle(title: string, body: string): string {
  const block = findBlock(body).text
  return title ? `${block && `${block.trimEnd()}\n`}# ${title}\n\n${body.slice(block.length)}` : body
}

/** A note as Markdown. With files or the notes below, it is a zip file. */
export async function markdownFileOf(
  send: Send,
  { id, title, body }: { id: string; title: string; body: string },
  below: boolean,
  signal: AbortSignal,
): Promise<{ file: Blob; extension: string }> {
  if (!below && !hasFiles(body)) {
    return { file: new Blob([withTitle(title, body)], { type: 'text/markdown' }), extension: 'md' }
  }
  const query = { note: id, alone: !below }
  const file = await send<Blob>('/api/v1/export', { query, file: true, timeout: exportTimeout, signal })
  return { file, extension: 'zip' }
}
