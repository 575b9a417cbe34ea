// The viewer loads when it is first used. It needs no Vue, because public pages have it, too.
import { t } from '@/i18n/reader'

export interface Picture {
  name: string
  address: string
  /** What is saved. A diagram has none. */
  content?: File
}

export interface PdfPlace {
  /** From 1. */
  page?: number
  /** Folded words, whose lines are marked. */
  words?: string[]
}

export const pdfType = 'application/pdf'

/** Both end when the viewer closes. */
export const viewPicture = async (picture: Picture): Promise<void> => (await import('./picture')).showPicture(picture)

export const viewPdf = async (content: File, place: PdfPlace = {}): Promise<void> =>
  (await import('./pdf')).showPdf(content, place)

export const enlargeLabel = (name: string): string => t(name ? 'viewer.enlarge' : 'viewer.enlargeUnnamed', { name })

/** The button in the corner of a picture. */
export function enlargeButton(label: string, picture: () => Picture): HTMLButtonElement {
  const button = document.createElement('button')
  button.type = 'button'
  button.className = 'enlarge touch-square'
  button.ariaLabel = button.title = label
  button.onclick = (event) => {
    event.preventDefault()
    void viewPicture(picture())
  }
  return button
}
