import type { Row } from '@/api/gen/note'
import { t } from '@/i18n'
import { builtIn } from '@/lib/properties/filter'
import { labelOf } from '@/lib/properties/value'
import type { Refusal, View } from '@/lib/properties/view'

export const titleOf = ({ title }: Row): string => title || t('common.untitled')

export const propertyLabel = (view: View, property: string): string =>
  view.labels.get(property) || (builtIn.includes(property) ? t(`noteView.builtIn.${property.slice(5)}`) : property)

export const columnLabel = (view: View, value: string): string =>
  value ? labelOf(value) : t('noteView.noValue', { name: propertyLabel(view, view.groupBy!.property) })

export function viewLabel(view: View | Refusal): string {
  return view.name || t(`noteView.${'refused' in view ? 'table' : layoutOf(view)}`)
}

export const layouts = ['table', 'board', 'calendar'] as const

export function layoutOf({ groupBy, date }: View): (typeof layouts)[number] {
  if (groupBy) return 'board'
  return date ? 'calendar' : 'table'
}

export const refusalText = ({ refused, detail = '' }: Refusal): string =>
  `${t(`noteView.refused.${refused}`)} ${detail}`
