import { t } from '@/i18n'

/** "a phrase", -"a phrase" and -word, as the note service reads them (search.ParseBest). */
const operators = /(?<=^|\s)(?:([-–—−]?)["“„«]([^"“”»]+)["“”»]|[-–—−](\p{L}\S*))/gu

export interface Exclusions {
  words: string[]
  /** The query that searches for these words, too. */
  literal: string
  /** The query without them. */
  rest: string
}

/** What the minus signs of a query exclude, if anything. In `rm -rf`, people do not mean that. */
export function exclusionsIn(query: string): Exclusions | undefined {
  const words: string[] = []
  let rest = query
  const literal = query.replace(operators, (found, minus?: string, phrase?: string, word?: string) => {
    if (phrase && !minus) return found
    words.push(word ?? phrase!)
    rest = rest.replace(found, '')
    return word ? `"${found.replaceAll('"', ' ')}"` : `"${phrase}"`
  })
  // The service searches for the words of a query that has only exclusions.
  return words.length && rest.trim() ? { words, literal, rest } : undefined
}

export const quotedList = (words: string[]): string => words.map((text) => t('common.quoted', { text })).join(', ')
