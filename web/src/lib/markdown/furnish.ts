import { base } from '@/api/base'
import { calloutTitle, t } from '@/i18n/reader'
import { formatDay, today } from './day'
import { noteAt } from './named'

/**
 * Adds to rendered Markdown what the sanitiser does not let through: boxes of tasks, and buttons for
 * remote images. Links to people and groups become names, because there are no pages about them;
 * those to notes lead to where the app is. Both keep their address in `data-address`. Other links
 * without words show their address. `wanted` has the addresses of images that the reader has chosen to load.
 * With `tick`, the boxes can be ticked.
 */
export function furnish(content: ParentNode, wanted: Set<string>, tick?: (task: HTMLElement) => void): void {
  for (const holder of content.querySelectorAll<HTMLElement>('.remote-image')) offerImage(holder, wanted)
  for (const link of content.querySelectorAll('a[href^="/people/"], a[href^="/groups/"]')) link.replaceWith(nameIn(link))
  for (const link of content.querySelectorAll<HTMLElement>('a[href*="/n/"]')) {
    const written = link.getAttribute('href')!
    const address = noteAt(written) ?? written
    if (!address.startsWith('/n/')) continue
    link.dataset.address = address
    link.setAttribute('href', base + address)
  }
  for (const link of content.querySelectorAll('a:not([data-address])')) {
    if (!link.firstElementChild && !link.textContent.trim()) link.textContent = link.getAttribute('href')
  }
  for (const holder of content.querySelectorAll<HTMLElement>('[data-width]')) holder.style.width = holder.dataset.width!.replace(/\d$/, '$&px')
  for (const task of content.querySelectorAll<HTMLElement>('li.task')) markBox(task, tick)
  for (const chip of content.querySelectorAll<HTMLElement>('.due[title]')) {
    if (!chip.firstElementChild) chip.textContent = formatDay(chip.title) // a comparison may have marks in it
    chip.classList.toggle('due-overdue', chip.title < today() && !chip.closest('li')?.classList.contains('task-done'))
  }
  for (const head of content.querySelectorAll('.callout-untitled')) {
    if (!head.firstElementChild) head.textContent = calloutTitle(head.textContent)
  }
  // Elements that scroll sideways must be reachable by keyboard.
  for (const wide of content.querySelectorAll<HTMLElement>('pre, table')) wide.tabIndex = 0
}

function nameIn(link: Element): HTMLElement {
  const name = document.createElement('span')
  name.className = 'mention'
  name.dataset.address = link.getAttribute('href')!
  name.append(...link.childNodes)
  return name
}

/** For visitors: makes mentions, and the links that still lead into the app, plain text. Call it after `furnish`. */
export function unlink(content: ParentNode): void {
  for (const link of content.querySelectorAll(`.mention, a[href^="${base}/n/"]`)) link.replaceWith(...link.childNodes)
}

/** Opens the folded parts around an element, and scrolls to it. */
export function reveal(element: Element | null | undefined, block: ScrollLogicalPosition): void {
  for (let fold = element?.closest('details'); fold; fold = fold.parentElement?.closest('details')) fold.open = true
  element?.scrollIntoView({ block })
}

/** Loading a remote image tells its host who reads the note, so it loads only after a click. */
function offerImage(holder: HTMLElement, wanted: Set<string>): void {
  const src = holder.dataset.image ?? ''
  const alt = holder.dataset.alt ?? ''
  const show = () => {
    const image = document.createElement('img')
    image.referrerPolicy = 'no-referrer'
    image.alt = alt
    image.src = src
    holder.replaceChildren(image)
  }
  if (wanted.has(src)) return show()
  const { host } = new URL(src)
  const button = document.createElement('button')
  button.type = 'button'
  button.className = 'touch'
  button.textContent = alt ? t('reader.imageNamed', { alt, host }) : t('reader.image', { host })
  button.title = t('reader.imageWhy', { host })
  button.onclick = () => {
    wanted.add(src)
    show()
  }
  holder.append(button)
}

function markBox(task: HTMLElement, tick?: (task: HTMLElement) => void): void {
  const done = task.classList.contains('task-done')
  const box = document.createElement('span')
  box.className = task.className.replaceAll('task', 'box')
  box.setAttribute('role', tick ? 'checkbox' : 'img')
  box.setAttribute('aria-label', tick ? nameOf(task) : t(done ? 'reader.done' : 'reader.open'))
  if (tick) {
    box.tabIndex = 0
    box.setAttribute('aria-checked', String(done))
    box.onclick = () => tick(task)
    box.onkeydown = (event) => {
      if (event.key !== ' ') return
      event.preventDefault()
      tick(task)
    }
  }
  task.prepend(box)
}

/** The words of a task, without the items below it. */
function nameOf(task: HTMLElement): string {
  const own = task.cloneNode(true) as HTMLElement
  own.querySelectorAll('ul, ol').forEach((list) => list.remove())
  return own.textContent.trim()
}
