import { t } from '@/i18n/reader'
import { element } from '@/ui/element'
import { saveFile } from '@/ui/file'
import { adoptStyles } from '@/ui/styles'
import styles from './viewer.css?inline'
import { Zoom } from './zoom'

/** The viewer around its content. */
export interface Frame {
  /** The element that scrolls. */
  stage: HTMLElement
  /** What is zoomed. */
  sheet: HTMLElement
  /** Beside the name. */
  status: HTMLElement
  zoom: Zoom
  closed: Promise<void>
}

function button(text: string, label: string, press: () => void): HTMLButtonElement {
  const made = element('button', 'viewer-button', text)
  made.ariaLabel = made.title = label
  made.onclick = press
  return made
}

/** Opens the viewer on the whole screen. `save` is the label of the button that saves `content`. */
export function openFrame(name: string, save: string, content?: File): Frame {
  const dropStyles = adoptStyles(styles)
  const sheet = element('div', 'viewer-sheet')
  const stage = Object.assign(element('div', 'viewer-stage', sheet), { tabIndex: 0, role: 'group', ariaLabel: name })
  const status = element('span', 'viewer-status')
  const zoom = new Zoom(stage, sheet)
  const dialog = Object.assign(element('dialog', 'viewer-dialog'), { role: 'dialog', ariaLabel: name })
  const close = () => dialog.close()
  const buttons = [
    button('−', t('viewer.zoomOut'), () => zoom.step(-1)),
    button('+', t('viewer.zoomIn'), () => zoom.step(1)),
    button(t('viewer.fit'), t('viewer.fit'), () => zoom.to(1)),
    ...(content ? [button(t('viewer.save'), save, () => saveFile(content))] : []),
    button('×', t('reader.close'), close),
  ]
  const title = Object.assign(element('h2', 'viewer-name', name), { dir: 'auto' })
  dialog.append(element('div', 'viewer-bar', title, status, element('div', 'viewer-buttons', ...buttons)), stage)
  dialog.onkeydown = (event) => {
    event.stopPropagation() // the page below has keys of its own
    zoom.press(event)
  }
  // Another dialog would take the focus back from anything outside of it.
  const parent = document.activeElement?.closest('[role=dialog]') ?? document.body
  parent.append(dialog)
  dialog.showModal()
  stage.focus()
  const closed = closeByBack(dialog).then(() => {
    dialog.remove()
    dropStyles()
  })
  return { stage, sheet, status, zoom, closed }
}

/** The viewer has an entry in the history while it is open. */
async function closeByBack(dialog: HTMLDialogElement): Promise<void> {
  const next = (target: EventTarget, type: string) =>
    new Promise<string>((done) => target.addEventListener(type, () => done(type), { once: true }))
  history.pushState(history.state, '')
  const left = next(window, 'popstate')
  if ((await Promise.race([left, next(dialog, 'close')])) === 'close') history.back()
  await left
  dialog.close()
}
