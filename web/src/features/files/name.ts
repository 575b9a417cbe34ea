import type { Request, Send } from '@/api/http'

/** The name of a new file, as the server takes it. */
export const nameFor = (name: string): string => name.replace(/[/\\\p{Cc}]/gu, ' ').trim().slice(-255) || 'file'

/** Downloads a file with its stored name. Large ones may take long. */
export async function download(send: Send, path: string, request?: Request): Promise<File> {
  let header = ''
  const onHeaders = (headers: Headers) => (header = headers.get('Content-Disposition') ?? '')
  const content = await send<Blob>(path, { ...request, file: true, timeout: 600_000, onHeaders })
  const [, encoded, quoted, plain = 'file'] = /filename(?:\*=utf-8''(.+)|="(.+)"|=(.+))/.exec(header) ?? []
  const name = encoded ? decodeURIComponent(encoded) : (quoted?.replace(/\\(.)/g, '$1') ?? plain)
  return new File([content], name, { type: content.type })
}
