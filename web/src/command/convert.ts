import { markdownIn } from '@/lib/paste/convert'
import { later } from './host'

/** Stands for `features/import/convert/toMarkdown.ts`: the command ends a conversion that takes too long. */
export async function converted(page: Document): Promise<string | undefined> {
  let markdown: string | undefined
  globalThis.limited = () => void (markdown = markdownIn(page))
  await later(hostLimit)
  return markdown
}
