import { base } from '@/api/base'
import type { Send } from '@/api/http'

/** The element that plays a media type. */
export const playerFor = (type: string): 'audio' | 'video' | undefined => (type === 'application/ogg' ? 'audio' : (/^(?:audio|video)(?=\/)/.exec(type)?.[0] as 'audio' | 'video' | undefined))

/** The media type of a file, for which one byte is enough. */
export const typeAt = async (send: Send, path: string): Promise<string> => (await send<Blob>(path, { headers: { Range: 'bytes=0-0' }, file: true })).type

/**
 * Lets a player read the file at a path of the API, and returns its address. Players ask for ranges by
 * themselves, and cannot send a header. Without a key, it ends that.
 */
export function admit(path: string, key?: string): string {
  const secure = location.protocol === 'https:' ? '; secure' : ''
  document.cookie = `nw_file=${key ?? ''}; path=${base}${path}; samesite=strict${secure}${key ? '' : '; max-age=0'}`
  return base + path
}
