// Shows tables and boards in elements that Vue does not manage. Their code loads with the first one.
import { type AppContext, createVNode, defineAsyncComponent, h, render } from 'vue'
import { t } from '@/i18n'
import { twinsAt, type viewsIn } from '@/lib/markdown/view'

/** The note that a view is in. A new note has no id yet. */
export interface ViewOwner {
  id: string | undefined
  canEdit: boolean
  /** Its Markdown. */
  text(): string
}

export interface ViewProps {
  /** The YAML of the block. */
  source: string
  /** How many blocks above it in the note have the same source. */
  twins?: number
  owner(): ViewOwner
  /** Replaces the source. Without it, the settings cannot be changed. */
  change?(source: string): void
  /** Changes the source of each view in the note. */
  changeAll?(edit: (source: string) => string): void
}

export const NoteView = defineAsyncComponent({
  loader: () => import('./NoteView.vue'),
  errorComponent: () => h('p', { role: 'alert' }, t('error.title.load')),
})

/** A second call for the same element updates the view. */
export function showView(host: Element, props: ViewProps, app: AppContext): void {
  const node = createVNode(NoteView, { ...props })
  node.appContext = app
  host.classList.add('nw-view')
  render(node, host)
}

export function hideViews(content: Element): void {
  for (const host of [content, ...content.querySelectorAll('.nw-view')])
    if (host.matches('.nw-view')) render(null, host)
}

/** `all` are the views of the whole text, of which `content` has some. */
export function showViews(
  content: ParentNode,
  all: ReturnType<typeof viewsIn>,
  owner: ViewProps['owner'],
  app: AppContext,
): void {
  const settings = all.map(({ source }) => source)
  for (const [at, { block, source }] of all.entries()) {
    if (!content.contains(block)) continue
    const host = document.createElement('div')
    showView(host, { source, owner, twins: twinsAt(settings, at) }, app)
    block.replaceWith(host)
  }
}

/** By their source: the Markdown of the views that are on the screen, for printing that cannot wait. */
export const shownViews = new Map<string, () => string>()
