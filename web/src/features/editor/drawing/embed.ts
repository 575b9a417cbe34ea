import type { EditorState } from '@codemirror/state'
import { type EditorView, WidgetType } from '@codemirror/view'
import { t } from '@/i18n'
import { embedOf, embedTitle } from '@/lib/markdown/embeds'
import { frameFor } from '@/lib/markdown/providers'
import { markdown } from '@/lib/markdown/render'
import { destination } from '@/lib/paste/links'
import { partOf } from '../marks/prefix'
import { prefixAt } from '../marks/read'
import { writesMarkdown } from '../repair/edit'
import type { Draw } from './canvas'

/** The link or the address that a line consists of. */
function linkInLine(state: EditorState, at: number) {
  const prefix = prefixAt(state, at)
  if (prefix.block !== 'text' || partOf(prefix, 'heading') || partOf(prefix, 'task')) return undefined
  const source = state.sliceDoc(prefix.to, prefix.line.to).trimEnd()
  const tokens = markdown.parseInline(source, {})[0]?.children?.filter((one) => one.type !== 'text' || one.content)
  const open = tokens?.[0]
  if (open?.type !== 'link_open' || tokens!.findIndex(({ type }) => type === 'link_close') < tokens!.length - 1) {
    return undefined
  }
  const [address, isEmbed] = [String(open.attrGet('href')), open.attrGet('title') === embedTitle]
  return { from: prefix.to, to: prefix.to + source.length, source, address, isEmbed }
}

/** Whether an address has no signs that would be marks in the words of a link. */
const readsAsWritten = (address: string) =>
  markdown.parseInline(`[${address}](/)`, {})[0]?.children?.[1]?.content === address

function toggle(view: EditorView, at: number): void {
  const link = linkInLine(view.state, at)
  if (!link || view.state.readOnly) return
  const { from, to, source, address, isEmbed } = link
  const bare = source.replace(/^<|>$/g, '')
  const words = /^\[(.*)\](?=\()/.exec(source)?.[1] ?? (readsAsWritten(bare) ? bare : new URL(address).host)
  const target = destination(address) + (isEmbed ? '' : ` "${embedTitle}"`)
  const isAddress = isEmbed && words === address && markdown.linkify.match(words)?.[0]?.raw === address
  const insert = isAddress ? address : `[${words}](${target})`
  view.dispatch({
    changes: { from, to, insert },
    selection: { anchor: from + insert.length },
    userEvent: 'input.embed',
    annotations: writesMarkdown,
  })
  view.focus()
}

/** What follows such a line: the button that makes it an embed or a link again, and the embed. */
class Embed extends WidgetType {
  constructor(
    private readonly address: string,
    private readonly isEmbed: boolean,
  ) {
    super()
  }
  override eq({ address, isEmbed }: Embed): boolean {
    return address === this.address && isEmbed === this.isEmbed
  }
  override toDOM(view: EditorView): HTMLElement {
    const holder = Object.assign(document.createElement('span'), { className: 'nw-embed' })
    const button = Object.assign(document.createElement('button'), { type: 'button', className: 'nw-embed-switch' })
    button.ariaLabel = t(this.isEmbed ? 'editor.embed.asLink' : 'editor.embed.asEmbed')
    button.onmousedown = (event) => event.preventDefault() // the cursor stays, and so does this button
    button.onclick = () => toggle(view, view.posAtDOM(holder))
    holder.append(button)
    const frame = frameFor(this.address)
    if (!frame) holder.dataset.hint = t('editor.embed.notAdmitted')
    else if (this.isEmbed) holder.append(embedOf(frame))
    return holder
  }
  override ignoreEvent(): boolean {
    return true
  }
}

export const embed: Draw = ({ node, from, to }, canvas) => {
  const { state } = canvas
  const line = state.doc.lineAt(from)
  if (node.parent?.name !== 'Paragraph' || to > line.to || state.sliceDoc(to, line.to).trim()) return
  const link = /https?:\/\/./i.test(state.sliceDoc(from, to)) && linkInLine(state, from)
  if (!link || link.address === 'https://') return
  // By the selection alone, not by the focus: Tab leads to the button.
  const hasCursor = state.doc.lineAt(state.selection.main.head).from === line.from
  if (link.isEmbed || (hasCursor && frameFor(link.address)))
    canvas.after(line.to, new Embed(link.address, link.isEmbed))
}
