import { watchEffect } from 'vue'
import { type Name, useNames } from '@/data/cache/names'
import { t } from '@/i18n'
import { noteAt } from '@/lib/markdown/named'

const stops = new WeakMap<Element, () => void>()
const linksIn = (content: ParentNode) => [...content.querySelectorAll<HTMLElement>('[data-address]')]

/**
 * Gives the links to notes, people and groups in furnished Markdown today's names, until `forgetNames`.
 * Resolves when all that can be known are there.
 */
export async function showNames(content: ParentNode): Promise<void> {
  await Promise.all(
    linksIn(content).map((link) => {
      const names = useNames()
      const [address, written] = [link.dataset.address!, link.textContent]
      stops.set(link, watchEffect(() => show(link, written, names.at(address)), { flush: 'sync' }))
      return names.want(address)
    }),
  )
}

export function forgetNames(content: ParentNode): void {
  for (const link of linksIn(content)) stops.get(link)?.()
}

function show(link: HTMLElement, written: string, name: Name | null | undefined): void {
  const isMention = link.classList.contains('mention')
  if (name === null || name?.left) link.dataset.dead = t(isMention ? 'reader.nobody' : 'reader.noNote')
  else delete link.dataset.dead
  // Other words are the writer's choice.
  const isName = isMention ? written.startsWith('@') : !written || noteAt(written) || name?.earlier?.includes(written)
  const words = name?.present && isName ? (isMention ? '@' : '') + name.present : written
  let holder: Element = link
  while (holder.childNodes.length === 1 && holder.firstElementChild) holder = holder.firstElementChild
  if (holder.textContent !== words) holder.textContent = words
}
