import { apiErrorOf } from '@/ui/failure'
import { loadOnce } from '@/ui/loadOnce'
import { furnish } from '@/lib/markdown/furnish'
import { drawLate } from '@/lib/markdown/late'
import { renderMarkdown } from '@/lib/markdown/render'
import { findBlock } from '@/lib/markdown/frontMatter'
import { fileAt } from '../files/link'
import { dataAddressOf } from '../files/address'
import { useFiles } from '../files/store'
import { viewsIn } from '@/lib/markdown/view'
import { fitToPaper } from './fit'
import { forgetNames, showNames } from './names'

/** Reading properties takes a YAML library, which most notes do not need. */
export const loadProperties = loadOnce(() => import('@/lib/properties/read'))

/**
 * The text of a note as it reads, for paper and for files: complete, with its pictures inside, and without
 * buttons. `wanted` has the remote images to show; links stand for the others.
 */
export async function stillOf(
  note: { id?: string; body: string },
  wanted = new Set<string>(),
): Promise<HTMLElement> {
  const text = document.createElement('article')
  text.className = 'prose'
  const body = findBlock(note.body).text ? (await loadProperties()).withPropertyList(note.body) : note.body
  text.append(renderMarkdown(body))
  for (const { block, source } of viewsIn(text)) {
    const { markdownOfView } = await import('../views/paper')
    block.replaceWith(renderMarkdown(note.id ? await markdownOfView(source, note.id) : ''))
  }
  furnish(text, wanted)
  nameFiles(text)
  unfold(text)
  for (const holder of text.querySelectorAll<HTMLElement>('.remote-image:has(button)')) holder.replaceWith(linkTo(holder.dataset))
  const pictures = [...text.querySelectorAll<HTMLElement>('[data-image^="/files/"]')]
  await Promise.all([drawLate(text, true), showNames(text), ...pictures.map(showPicture)])
  forgetNames(text)
  for (const button of text.querySelectorAll('button')) button.remove()
  for (const element of text.querySelectorAll('[tabindex]')) element.removeAttribute('tabindex')
  for (const table of text.querySelectorAll('table')) completeHead(table)
  fitToPaper(text)
  return text
}

/** A wide table is split by its headings, which would lose the cells that have none. */
function completeHead(table: HTMLTableElement): void {
  const [head, ...rows] = table.querySelectorAll('tr')
  for (const row of rows) {
    while (head!.childElementCount < row.childElementCount) head!.append(document.createElement('th'))
  }
}

/** On paper, nobody can open a folded part. */
export function unfold(text: ParentNode): void {
  for (const fold of text.querySelectorAll('details')) fold.open = true
}

/** A file that is no picture stays where the note is. Its name and size take the place of the link. */
export function nameFiles(text: ParentNode): void {
  for (const link of text.querySelectorAll<HTMLAnchorElement>('a[href^="/files/"]')) {
    link.replaceWith(...link.childNodes, link.title && ` (${link.title})`)
  }
}

function linkTo({ image = '', alt }: DOMStringMap): HTMLAnchorElement {
  const link = document.createElement('a')
  link.href = image
  link.rel = 'noopener noreferrer'
  link.textContent = alt || image
  return link
}

/** The name stays if the file is gone, or is no picture that browsers know. */
async function showPicture(holder: HTMLElement): Promise<void> {
  const file = fileAt(holder.dataset.image!)
  const content = file && (await useFiles().read(file.id).catch(unlessGone))
  if (!content) return
  const image = new Image(file.width, file.height)
  image.alt = holder.dataset.alt ?? ''
  image.src = await dataAddressOf(content)
  await image.decode().then(() => holder.replaceChildren(image), () => undefined)
}

function unlessGone(err: unknown): undefined {
  const failure = apiErrorOf(err)
  if (failure.status !== 404) throw failure
}
