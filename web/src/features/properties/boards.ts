import { replaceViews } from '@/lib/markdown/view'
import { readViews } from '@/lib/properties/view'

/** The property and the columns of each board in a text. */
export function boardsIn(text: string): { name: string; values: string[] }[] {
  const sources: string[] = []
  replaceViews(text, (fenced) => {
    sources.push(fenced.trim().split('\n').slice(1, -1).join('\n'))
    return ''
  })
  return sources
    .flatMap(readViews)
    .flatMap((view) =>
      'refused' in view || !view.groupBy ? [] : [{ name: view.groupBy.property, values: view.groupOrder }],
    )
}
