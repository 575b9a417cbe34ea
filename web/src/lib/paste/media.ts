import { formula } from './blocks'
import { unseen } from './convert'
import { isEmoji } from './links'

/** Pictures up to this width, in pixels, are icons or bullets. */
const iconWidth = 32

/** Counts the pictures, drawings and players of a page that its Markdown lacks. */
export function countLostMedia(html: string): number {
  const page = new DOMParser().parseFromString(html, 'text/html')
  const media = [...page.querySelectorAll('img, svg, canvas, video, audio, iframe, embed, object')]
  return media.filter((one) => !one.parentElement!.closest(`${unseen}, ${formula}, object`) && isLost(one)).length
}

function isLost(element: Element): boolean {
  const width = parseFloat(element.getAttribute('width') ?? '')
  if (element.localName === 'svg') return width > iconWidth || !!element.querySelector('text')
  if (width <= iconWidth || element.matches(unseen)) return false
  if (element.localName !== 'img') return true
  return !/^https?:/i.test(element.getAttribute('src') ?? '') && !isEmoji(element.getAttribute('alt')?.trim() ?? '')
}
