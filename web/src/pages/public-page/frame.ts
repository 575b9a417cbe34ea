// What surrounds a note of a tree: the sidebar, which is a drawer on narrow screens, and the outline.
import type { LinkedNote } from '@/api/gen/user'
import { t } from '@/i18n/reader'
import { element } from '@/ui/element'
import { quietButton } from './dom'
import { linkTo } from './navigation'
import { keyOf } from './open'
import { outlineOf } from './outline'
import { searchOf } from './search'
import { treeOf } from './tree'

/** Adds nothing if the server sent no tree, as for a single note. */
export function addFrame(page: HTMLElement, note: LinkedNote, secret: string): void {
  const pages = note.navigation?.tree ?? []
  const [top] = pages
  if (!top) return
  const tree = treeOf(pages, note.id ?? keyOf(secret).noteId ?? top.id)
  const current = tree.querySelector<HTMLElement>('[aria-current]')
  // The style sheet shows one of the two outlines, by the width of the screen.
  current?.after(outlineOf(page))
  const search = searchOf(secret, tree)
  const sidebar = element('aside', 'site-sidebar', search.box, tree)
  const drawer = drawerFor(sidebar)

  // scrollIntoView would also move the place from which Tab starts.
  const showCurrent = () => tree.scrollTo(0, (current?.offsetTop ?? 0) - tree.clientHeight / 2)
  const openDrawer = () => {
    drawer.append(sidebar)
    drawer.showModal()
    showCurrent()
  }
  const startSearch = () => {
    if (!sidebar.offsetWidth) openDrawer()
    search.field.focus()
    search.field.select()
  }
  addEventListener('keydown', (event) => {
    if (event.key !== 'k' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    startSearch()
  })

  const menu = quietButton(t('reader.menu'), openDrawer)
  menu.ariaHasPopup = 'dialog'
  const home = linkTo(top, 'row min-w-0 font-semibold *:truncate')
  const bar = element('header', 'site-bar', menu, home, quietButton(t('reader.search'), startSearch))
  document.body.classList.add('site-framed')
  page.before(skipLinkTo(page), bar, drawer, sidebar, outlineOf(page))
  showCurrent()
}

/** The dialog that holds the sidebar while it is open. */
function drawerFor(sidebar: HTMLElement): HTMLDialogElement {
  const drawer = element('dialog', 'site-drawer')
  drawer.ariaLabel = t('reader.menu')
  const close = quietButton(t('reader.close'), () => drawer.close())
  drawer.append(element('div', 'px-2.5 pt-1.5', close))
  drawer.onclose = () => drawer.open || drawer.after(sidebar)
  const leave = ({ target }: Event) => {
    if (target === drawer || (target as Element).closest('a')) drawer.close()
  }
  drawer.addEventListener('click', leave, { capture: true }) // before a link moves the focus into the page
  return drawer
}

function skipLinkTo(page: HTMLElement): HTMLElement {
  const link = element('a', 'site-skip', t('reader.skip'))
  link.href = `#${page.id}`
  link.onclick = (event) => {
    event.preventDefault() // a heading may have the same name
    page.tabIndex = -1
    page.focus()
  }
  return link
}
