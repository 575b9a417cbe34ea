// Tables and boards as Markdown, for paper and for files.
import type { Row, RowList } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import { t } from '@/i18n'
import { noteLink } from '@/lib/markdown/links'
import { markdownOfText, markdownTable } from '@/lib/markdown/text'
import { title } from '@/lib/properties/filter'
import { markdownOf } from '@/lib/properties/read'
import { readViews, type View } from '@/lib/properties/view'
import { useProperties } from '../properties/store'
import { cellOf, columnsOf, namesIn, readRows, shownProperties } from './rows'
import { columnLabel, propertyLabel, refusalText, titleOf } from './words'

const maxPrinted = 1_000

/** A board is a table with its columns, and a calendar one with its dates. */
export function markdownOfRows(view: View, list: RowList): string {
  const names = [...new Set([view.date ?? [], shownProperties(view, namesIn(list.items))].flat())]
  const cells = (row: Row) => [noteLink(row.id, titleOf(row)), ...names.map((name) => markdownOf(cellOf(row, name)))]
  const { items, count } = list
  const cut = items.length < count ? `\n\n${t('noteView.cut', { n: items.length, total: count })}` : ''
  if (!view.groupBy) {
    const head = [title, ...names].map((name) => markdownOfText(propertyLabel(view, name), 'line'))
    return markdownTable([head, ...items.map(cells)]) + cut
  }
  const columns = columnsOf(view, list, items)
  const height = Math.max(0, ...columns.map(({ cards }) => cards.length))
  const card = (row?: Row) => (row ? cells(row).filter(Boolean).join('<br>') : '')
  const rows = Array.from({ length: height }, (_, at) => columns.map(({ cards }) => card(cards[at])))
  return markdownTable([columns.map(({ value }) => markdownOf(columnLabel(view, value))), ...rows]) + cut
}

/** Reads the first view of a block. */
export async function markdownOfView(source: string, noteId: string): Promise<string> {
  const view = readViews(source)[0]!
  if ('refused' in view) return markdownOf(refusalText(view))
  const flat = { ...view, groupBy: undefined }
  try {
    return markdownOfRows(view, await readRows(useProperties().api, noteId, flat, { rows: maxPrinted, cards: [] }))
  } catch (err) {
    if (view.from && err instanceof ApiError && err.status === 404) return markdownOf(t('noteView.source.closed'))
    throw err
  }
}
