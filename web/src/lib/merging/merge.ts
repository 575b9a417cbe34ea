import { changes } from './diff'

/** The parts of a note that people edit. */
export interface Content {
  title: string
  body: string
  tags: string[]
}

/** Applies both changes of a title if words lie between them. Otherwise the title has both names. */
export function mergeTitle(base: string, mine: string, theirs: string): string {
  if (mine === base || mine === theirs) return theirs
  if (theirs === base) return mine
  const all = [...changes(base, theirs), ...changes(base, mine)].sort((a, b) => a.from - b.from)
  if (all.every((one, i) => !i || /[\p{L}\p{N}]/u.test(base.slice(all[i - 1]!.to, one.from)))) {
    return all.reduceRight((text, { from, to, insert }) => text.slice(0, from) + insert + text.slice(to), base)
  }
  return theirs.includes(mine) ? theirs : mine.includes(theirs) ? mine : `${theirs} / ${mine}`
}

export function mergeTags(base: string[], mine: string[], theirs: string[]): string[] {
  const removed = base.filter((tag) => !mine.includes(tag))
  const added = mine.filter((tag) => !base.includes(tag) && !theirs.includes(tag))
  return [...theirs.filter((tag) => !removed.includes(tag)), ...added]
}

export const sameTags = (a: string[], b: string[]) => a.length === b.length && a.every((tag, i) => tag === b[i])
