import { sender } from '@/api/http'
import { saveFile } from '@/ui/file'
import { fileAt } from '../files/link'
import { alert } from './dom'
import { passOf } from './open'
import { t } from './words'

const send = sender()

/** Shows the pictures in a note, and lets readers save its other files. */
export function showFiles(content: ParentNode, secret: string): void {
  const read = (id: string) =>
    send<Blob>('/api/v1/links/file', { method: 'POST', body: { secret, pass: passOf(secret), id }, file: true, timeout: 600_000 })
  for (const holder of content.querySelectorAll<HTMLElement>('[data-image^="/files/"]')) {
    const file = fileAt(holder.dataset.image!)
    if (!file) continue
    const { id, width, height } = file
    const image = new Image(width, height)
    image.alt = holder.dataset.alt!
    const giveUp = () => holder.replaceChildren(image.alt)
    image.onerror = giveUp
    holder.replaceChildren(image)
    read(id).then((picture) => (image.src = URL.createObjectURL(picture)), giveUp)
  }
  for (const link of content.querySelectorAll<HTMLAnchorElement>('a[href^="/files/"]')) {
    const file = fileAt(link.getAttribute('href')!)
    if (!file) continue
    link.removeAttribute('target')
    link.onclick = (event) => {
      event.preventDefault()
      read(file.id).then((saved) => saveFile(saved, link.textContent), () => link.after(alert(t('reader.away'))))
    }
  }
}
