// CodeMirror removes the lines that are far off the screen, and a frame that is removed loses what its page has not
// saved. So embeds load in a panel above the text, which stays until the person closes them.
import { StateEffect, StateField } from '@codemirror/state'
import { EditorView, type Panel, showPanel } from '@codemirror/view'
import { t } from '@/i18n/reader'
import { pageOf } from '@/lib/markdown/embeds'
import { element } from '@/ui/element'

const setDocked = StateEffect.define<string[]>()

/** The addresses of the loaded frames. */
const docked = StateField.define<string[]>({
  create: () => [],
  update: (addresses, { effects }) => effects.find((effect) => effect.is(setDocked))?.value ?? addresses,
  provide: (self) => showPanel.from(self, (addresses) => (addresses.length ? panel : null)),
})

export function loadInDock(view: EditorView, { href }: URL): void {
  view.dispatch({ effects: setDocked.of([...new Set([...view.state.field(docked), href])]) })
  const frames = view.dom.querySelectorAll<HTMLIFrameElement>('.nw-dock iframe')
  frames[view.state.field(docked).indexOf(href)]?.focus()
}

function windowOf(view: EditorView, address: string): HTMLElement {
  const page = pageOf(new URL(address))
  const close = Object.assign(element('button', 'touch-square', '×'), { type: 'button' })
  close.ariaLabel = close.title = t('reader.close')
  close.onclick = () => {
    view.dispatch({ effects: setDocked.of(view.state.field(docked).filter((other) => other !== address)) })
    view.focus()
  }
  const bar = element('div', 'nw-dock-bar', element('span', '', page.title), close)
  return Object.assign(element('div', 'nw-dock-window', bar, page), { role: 'group', ariaLabel: page.title })
}

function panel(view: EditorView): Panel {
  const dom = element('div', 'nw-dock')
  const windows = new Map<string, HTMLElement>()
  function update(): void {
    const addresses = view.state.field(docked)
    for (const [address, shown] of windows) {
      if (addresses.includes(address)) continue
      shown.remove()
      windows.delete(address)
    }
    for (const address of addresses) {
      if (!windows.has(address)) windows.set(address, dom.appendChild(windowOf(view, address)))
    }
  }
  update()
  return { dom, top: true, update }
}

const theme = EditorView.theme({
  '.nw-dock': { display: 'flex', gap: '0.5rem', height: '45dvh', overflow: 'auto', resize: 'vertical' },
  '.nw-dock-window': {
    display: 'flex',
    flex: '1 0 16rem',
    flexDirection: 'column',
    overflow: 'hidden',
    border: '1px solid var(--line)',
    borderRadius: '6px',
    background: 'var(--surface-raised)',
  },
  '.nw-dock-window > iframe': { flex: '1', width: '100%', minHeight: '0' },
  '.nw-dock-bar': {
    display: 'flex',
    alignItems: 'center',
    justifyContent: 'space-between',
    paddingInlineStart: '0.75rem',
    font: 'var(--text-s) var(--font-sans)',
  },
  '.nw-dock-bar > button': { padding: '0.25rem 0.75rem', fontSize: '1.375rem' },
  '@media print': { '.nw-dock': { display: 'none' } },
})

export const dock = [docked, theme]
