// The small and the large input of all features.
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { fencedView, newBoard, newTable } from '../../src/lib/properties/template'
import type { Page } from './handbook'
import { startWorkspace } from './workspace'

export type Input = Awaited<ReturnType<typeof startInput>>

/** What a person waits for, in milliseconds, by the name of the feature. */
export type Features<In = Input> = Record<string, (input: In, round: number) => Promise<number>>

const statuses = ['To do', 'Doing', 'Done']
export const firstLine = 'Begin here.'
export const lastLine = 'And end here.'

/** Handbooks have no properties or tasks, so each page gets some. */
function withFeatures(page: Page, n: number): Page {
  const body = page.body.replace(/^---\n[^]*?\n---\n/, '')
  const properties = `---\nStatus: ${statuses[n % 3]}\nNumber: ${n}\n---\n`
  return { ...page, body: `${properties}${firstLine}\n\n- [ ] Review part ${n}\n\n${body}\n\n${lastLine}\n` }
}

async function folderWith(pages: Page[]): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'noteworks-waits-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  await mkdir(join(folder, 'handbook'))
  for (const [n, { body }] of pages.entries()) await writeFile(join(folder, 'handbook', `${n}.md`), body)
  return folder
}

/** A workspace with these pages. The features that act on one note take the longest. */
export async function startInput(pages: Page[]) {
  const workspace = await startWorkspace(pages.map(withFeatures), { site: 'handbook' })
  const { api, top } = workspace
  const longest = workspace.pages.reduce((a, b) => (a.body.length < b.body.length ? b : a))
  const viewOf = async (title: string, view: string) => {
    const body = fencedView(view.replace('file.inFolder(this.file.folder)', `file.folder == "[](/n/${top})"`))
    return (await api('POST', 'notes', { title, body })).id
  }
  const table = await viewOf('Table', newTable('Table'))
  const board = await viewOf('Board', newBoard('Board', 'Status', statuses))
  const shelf = (await api('POST', 'notes', { title: 'Shelf' })).id
  return { ...workspace, note: longest.id, body: longest.body, table, board, shelf, folder: await folderWith(pages) }
}
