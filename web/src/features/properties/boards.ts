import { readViews } from '@/lib/properties/view'

export interface Board {
  /** Of its property. */
  name: string
  values: string[]
}

/** The property and the columns of each board of `source` among the blocks of the note `owner`. */
export function boardsOf(blocks: string[], owner: string | undefined, source: string | undefined): Board[] {
  return blocks.flatMap(readViews).flatMap((view) => {
    if ('refused' in view || !view.groupBy || (view.from?.id ?? owner) !== source) return []
    return [{ name: view.groupBy.property, values: view.groupOrder }]
  })
}
