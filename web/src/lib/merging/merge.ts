/** The parts of a note that people edit. */
export interface Content {
  title: string
  body: string
  tags: string[]
}

/** A title that two people have changed differently has both names. */
export function mergeTitle(base: string, mine: string, theirs: string): string {
  if (theirs === base) return mine
  if (mine === base || mine.trim() === theirs) return theirs
  return [theirs, mine].filter((title) => title.trim()).join(' / ')
}

export function mergeTags(base: string[], mine: string[], theirs: string[]): string[] {
  const removed = base.filter((tag) => !mine.includes(tag))
  const added = mine.filter((tag) => !base.includes(tag) && !theirs.includes(tag))
  return [...theirs.filter((tag) => !removed.includes(tag)), ...added]
}

export const sameTags = (a: string[], b: string[]) => a.length === b.length && a.every((tag, i) => tag === b[i])
