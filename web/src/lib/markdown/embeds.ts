// An embed is a link that is alone on its line and has the title "embed". Anywhere else, it is only that link.
import { t } from '@/i18n/reader'
import { frameFor } from './providers'

export const embedTitle = 'embed'

export function pageOf(frame: URL): HTMLIFrameElement {
  const page = document.createElement('iframe')
  page.setAttribute('sandbox', 'allow-scripts allow-same-origin allow-forms allow-popups allow-presentation')
  page.allow = 'fullscreen; encrypted-media; picture-in-picture'
  page.referrerPolicy = 'strict-origin' // YouTube plays nothing without it
  page.title = t('embed.title', { host: frame.host })
  page.src = frame.href
  return page
}

/** A frame tells its host who reads the note, so it loads only after a click: in the button's place, or by `load`. */
export function embedOf(frame: URL, load?: () => void): HTMLElement {
  const holder = Object.assign(document.createElement('span'), { className: 'embed' })
  const button = Object.assign(document.createElement('button'), { type: 'button' })
  const { host } = frame
  // The label is no text of the note: people select and search that.
  button.ariaLabel = t('embed.load', { host })
  button.title = t('embed.why', { host })
  const loadHere = () => {
    const page = pageOf(frame)
    holder.replaceChildren(page)
    page.focus()
  }
  button.onclick = load ?? loadHere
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
