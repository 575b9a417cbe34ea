import { reactive } from 'vue'
import type { File } from '@/api/gen/note'
import { findText } from '@/i18n'

/** The files of the notes that were open, by id. */
export const searchStates = reactive(new Map<string, Pick<File, 'search' | 'type'>>())

/** Why the search does not find the words of a file. Nobody expects that of sound, films and pictures. */
export function whyNotSearchable(id: string): string | undefined {
  const { search, type = '' } = searchStates.get(id) ?? {}
  return search && !/^(?:audio|image|video)\//.test(type) ? findText(`files.search.${search}`) : undefined
}
