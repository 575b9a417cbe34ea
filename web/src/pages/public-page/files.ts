import { base } from '@/api/base'
import { sender } from '@/api/http'
import { t } from '@/i18n/reader'
import { saveFile } from '@/ui/file'
import { enlargeButton, enlargeLabel, pdfType, viewPdf, viewPicture } from '@/lib/viewer/open'
import { pictureAddressOf } from '@/features/files/address'
import { fileAt } from '@/features/files/link'
import { download } from '@/features/files/name'
import { admit, playerFor, typeAt } from '@/features/files/player'
import { element } from '@/ui/element'
import { siteFilePath } from './addresses'
import { alert } from './dom'
import { keyOf } from './open'

const send = sender()

/** Lets players read a file of a secret link while the page is open, and returns its address. */
function admitPlayer(secret: string, id: string): string {
  const path = `/api/v1/links/files/${id}`
  const { pass = '', noteId = '' } = keyOf(secret)
  addEventListener('pagehide', () => admit(path))
  return admit(path, `${secret}:${pass}:${encodeURIComponent(noteId)}`)
}

function makeEnlargeable(holder: HTMLElement, image: HTMLImageElement): void {
  const picture = () => ({ name: image.alt, address: image.src })
  holder.classList.add('enlargeable')
  holder.append(enlargeButton(enlargeLabel(image.alt), picture))
  image.onclick = () => viewPicture(picture())
}

/** Shows the pictures and PDFs in a note, plays its sound and films, and lets readers save its other files. */
export function showFiles(content: ParentNode, secret: string): void {
  const read = (id: string) => download(send, '/api/v1/links/file', { method: 'POST', body: { ...keyOf(secret), id } })
  for (const holder of content.querySelectorAll<HTMLElement>('[data-image^="/files/"]')) {
    const file = fileAt(holder.dataset.image!)
    if (!file) continue
    const { id, width, height } = file
    const image = new Image(width, height)
    image.alt = holder.dataset.alt!
    const giveUp = () => {
      const link = element('a', '', image.alt || t('reader.untitled'))
      link.href = holder.dataset.image!
      holder.replaceChildren(link)
      offer(link)
    }
    image.onerror = giveUp
    holder.replaceChildren(image)
    if (!holder.closest('a')) makeEnlargeable(holder, image)
    const sitePath = siteFilePath(id)
    if (sitePath) image.src = sitePath
    else read(id).then(pictureAddressOf).then((address) => (image.src = address), giveUp)
  }
  for (const link of content.querySelectorAll<HTMLAnchorElement>('a[href^="/files/"]')) offer(link)

  function offer(link: HTMLAnchorElement): void {
    const file = fileAt(link.getAttribute('href')!)
    if (!file) return
    link.removeAttribute('target')
    const sitePath = siteFilePath(file.id)
    if (sitePath) link.href = sitePath
    const away = () => link.after(alert(t('reader.away')))
    const save = async () => (sitePath ? location.assign(sitePath) : saveFile(await read(file.id)))
    let player: HTMLMediaElement | undefined
    const open = async () => {
      const src = sitePath ?? admitPlayer(secret, file.id)
      const type = await typeAt(send, src.slice(base.length))
      if (type === pdfType) return viewPdf(await (sitePath ? download(send, src.slice(base.length)) : read(file.id)))
      const kind = playerFor(type)
      if (!kind) return save()
      player?.remove()
      player = Object.assign(document.createElement(kind), { src, controls: true, autoplay: true, playsInline: true, className: 'mt-2 block w-full' })
      player.onerror = () => {
        player!.remove()
        save().catch(away) // a format that the browser cannot play
      }
      link.after(player)
    }
    link.onclick = (event) => {
      event.preventDefault()
      open().catch(away)
    }
  }
}
