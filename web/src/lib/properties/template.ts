// The block of code that makes a view. It needs no YAML library, so that the editor's menu can have it.
import { viewLanguage } from '../markdown/view'
import { scope } from './filter'

export { viewLanguage }

const listed = (key: string, items: string[]) =>
  items.length ? [`    ${key}:`, ...items.map((item) => `      - ${JSON.stringify(item)}`)] : []

const withScope = (lines: string[]) => ['filters:', '  and:', `    - ${scope}`, 'views:', ...lines].join('\n')

/** Without columns, a table shows all properties of its rows. */
export const newTable = (name: string, columns: string[] = []): string =>
  withScope(['  - type: table', `    name: ${name}`, ...listed('order', columns)])

export function newBoard(name: string, property: string, values: string[]): string {
  const groupBy = ['    groupBy:', `      property: ${property}`, '      direction: ASC']
  return withScope(['  - type: kanban', `    name: ${name}`, ...groupBy, ...listed('groupOrder', values)])
}

export const newCalendar = (name: string, property: string): string =>
  withScope(['  - type: calendar', `    name: ${name}`, `    date: ${property}`])

export const fencedView = (source: string): string => `\`\`\`${viewLanguage}\n${source}\n\`\`\``
