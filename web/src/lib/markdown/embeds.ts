// An embed is a link that is alone on its line and has the title "embed". Anywhere else, it is only that link.
import { t } from '@/i18n/reader'
import { frameFor } from './providers'

export const embedTitle = 'embed'

export const frameAttributes = (address: string) => ({
  sandbox: 'allow-scripts allow-same-origin allow-forms allow-popups allow-presentation',
  allow: 'fullscreen; encrypted-media; picture-in-picture',
  referrerpolicy: 'strict-origin' as const, // YouTube plays nothing without it
  title: t('embed.title', { host: new URL(address).host }),
  src: address,
})

/**
 * A frame tells its host who reads the note, so it loads only after a click. It takes the button's place, unless an
 * ancestor cancels the event "embed", which has the address, to load it elsewhere.
 */
export function embedOf(frame: URL): HTMLElement {
  const holder = Object.assign(document.createElement('span'), { className: 'embed' })
  const button = Object.assign(document.createElement('button'), { type: 'button' })
  const { host } = frame
  // The label is no text of the note: people select and search that.
  button.ariaLabel = t('embed.load', { host })
  button.title = t('embed.why', { host })
  button.onclick = () => {
    if (!button.dispatchEvent(new CustomEvent('embed', { detail: frame.href, bubbles: true, cancelable: true }))) return
    const page = document.createElement('iframe')
    for (const [name, value] of Object.entries(frameAttributes(frame.href))) page.setAttribute(name, value)
    holder.replaceChildren(page)
    page.focus()
  }
  holder.append(button)
  return holder
}

/** Adds the embeds to rendered Markdown. */
export function offerEmbeds(content: ParentNode): void {
  for (const link of content.querySelectorAll<HTMLAnchorElement>(`:is(p, li) > a[title=${embedTitle}]`)) {
    const frame = endsLine(link, 'previousSibling') && endsLine(link, 'nextSibling') && frameFor(link.href)
    link.removeAttribute('title')
    if (frame) link.after(embedOf(frame))
  }
}

function endsLine(node: Node, side: 'previousSibling' | 'nextSibling'): boolean {
  const next = node[side]
  if (next instanceof Text && !next.data.trim()) return endsLine(next, side)
  return !next || /^(?:BR|UL|OL|P|PRE|BLOCKQUOTE|TABLE)$/.test(next.nodeName)
}
