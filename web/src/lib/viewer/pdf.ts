import { t } from '@/i18n/reader'
import { element } from '@/ui/element'
import { type Frame, openFrame } from './frame'
import type { PdfPlace } from './open'

/** The viewer opens at once, and PDF.js loads behind it. What that cannot show can still be saved. */
export async function showPdf(content: File, place: PdfPlace): Promise<void> {
  const frame = openFrame(content.name, t('viewer.saveFile'), content)
  say(frame, t('viewer.loading'))
  try {
    await (await import('./pages')).showPages(frame, content, place)
  } catch (err) {
    say(frame, t((err as Error).name === 'PasswordException' ? 'viewer.protected' : 'viewer.unreadable'))
  }
  return frame.closed
}

function say({ sheet }: Frame, text: string): void {
  sheet.replaceChildren(Object.assign(element('p', 'viewer-message', text), { role: 'status' }))
}
