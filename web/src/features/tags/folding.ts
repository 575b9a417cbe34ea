import { tagKey, type TagCount } from '@/data/cache/tags'

/** A tag, or the beginning of some. `notes` counts only those with exactly this tag. */
export interface TagBranch extends TagCount {
  /** The part after the last `/`. */
  name: string
  below: TagBranch[]
}

/** Puts "work/plans" below "work", in the order of the list. A tag with an empty part does not fold. */
export function folded(tags: TagCount[]): TagBranch[] {
  const top: TagBranch[] = []
  const known = new Map<string, TagBranch>()
  for (const { tag, notes } of tags) {
    const parts = tag.split('/').every((part) => part.trim()) ? tag.split('/') : [tag]
    let siblings = top
    parts.forEach((name, depth) => {
      const path = parts.slice(0, depth + 1).join('/')
      const branch = known.get(tagKey(path)) ?? { tag: path, name, notes: 0, below: [] }
      if (!known.has(tagKey(path))) siblings.push(branch)
      known.set(tagKey(path), branch)
      if (depth === parts.length - 1) branch.notes = notes
      siblings = branch.below
    })
  }
  return top
}

/** The new name of a tag when `from` becomes `to`. Those below it follow. */
export function renamed(tag: string, from: string, to: string): string {
  const parts = tag.split('/')
  const depth = from.split('/').length
  return tagKey(parts.slice(0, depth).join('/')) === tagKey(from) ? [to, ...parts.slice(depth)].join('/') : tag
}
