// Tasks of other programs. What a task here cannot have stays text, with the signs of Obsidian Tasks.
import { today } from '@/lib/markdown/day'
import { datesIn } from '@/lib/markdown/due'
import { Masked } from '@/lib/markdown/masked'
import { markdown } from '@/lib/markdown/render'
import { markdownOfText } from '@/lib/markdown/text'
import type { Found, Loss } from '../note'

/** The marks of quotes and list items before the text of a line. */
const item = String.raw`^[ \t>]*(?:(?:[-*+]|\d+[.)])[ \t]+)+`

/** Finds the first lines of tasks. */
export const taskLines = new RegExp(String.raw`${item}\[[ xX/-]\][ \t].*`, 'gm')

export interface Details {
  /** As YYYY-MM-DD. */
  due?: string
  time?: string
  starts?: string
  scheduled?: string
  repeats?: string
}

/** What follows the words of a task. The date is last. */
export function endOfTask({ due, time, starts, scheduled, repeats }: Details): string {
  const signed = Object.entries({ '🔁': repeats, '🛫': starts, '⏳': scheduled, '⏰': time, '📅': due })
  return signed.map(([sign, value]) => (value ? ` ${sign} ${value}` : '')).join('')
}

const twoDigits = (number: number) => String(number).padStart(2, '0')

/** The task for a note that is a to-do, as in Joplin. Its export has no time zone, so this device's counts. */
export function todoOf(title: string, isDone: boolean, due?: Date): string {
  const time = due && `${twoDigits(due.getHours())}:${twoDigits(due.getMinutes())}`
  return `- [${isDone ? 'x' : ' '}] ${markdownOfText(title)}${endOfTask({ due: due && today(due.getTime()), time })}`
}

/** Removes the element that has a task's date, and writes the details at the end of the task's own text. */
export function moveToEnd(date: Element, details: Details): void {
  const text = date.closest('p, li')!
  const below = text.querySelector('ul, ol, div.indented')
  date.remove()
  if (below) below.before(endOfTask(details))
  else text.append(endOfTask(details))
}

/** The elements in a task that belong to no item below it. */
export const partsOfTask = (task: Element, selector: string): Element[] =>
  [...task.querySelectorAll(selector)].filter((part) => part.closest('li') === task)

/** Markdown in which boxes are text, for places whose tasks nobody has to do. */
export const withoutTasks = (text: string): string => text.replace(taskLines, (line) => line.replace('[', '\\['))

/** An empty item directly below the text of its parent would make that a heading. */
export function withEmptyItemsApart(source: string): string {
  const emptyItem = /^[ \t>]*[ \t]-[ \t]*$/m
  if (!emptyItem.test(source)) return source
  const lines = source.split('\n')
  for (const { type, markup, map, level } of markdown.parse(source, {})) {
    const at = type === 'heading_open' && markup === '-' && level > 0 && map ? map[1] - 1 : -1
    if (emptyItem.test(lines[at] ?? '')) lines[at] = `${lines[at]!.replace(/[ \t]*-[ \t]*$/, '')}\n${lines[at]}`
  }
  return lines.join('\n')
}

const detail = /[🔁🛫⏳⌛⏰🚩🔺⏫🔼🔽⏬]|[[(] *(?:repeat|start|scheduled|priority)::|\[#[ABC]\]|@\d+\/\d+\//u
const dueSign = /[📅📆🗓]|due::/u
const otherBoxes = new RegExp(String.raw`${item}\[[^\sxX\d[\]\\/-]\][ \t]`, 'gmu')

/** The note with losses that count its tasks with details that are only text, and its boxes that are no tasks. */
export function withTaskLosses(found: Found): Found {
  if (found.isExact || !/\[.\]/u.test(found.body)) return found
  const { text } = new Masked(found.body)
  const hasMore = (line: string) => detail.test(line) || (dueSign.test(line) && !datesIn(line).length)
  const losses = [
    ...counted('taskDetails', text.match(taskLines)?.filter(hasMore).length),
    ...counted('taskStates', text.match(otherBoxes)?.length),
  ]
  return losses.length ? { ...found, losses: [...(found.losses ?? []), ...losses] } : found
}

/** A loss with a number, unless that is none. */
export const counted = (cause: Loss['cause'], count = 0): Loss[] =>
  count ? [{ why: 'partly', cause, detail: String(count), isInText: true }] : []

/** A box as web pages have it. */
export function boxIn(page: Document, checked: boolean): Element {
  const box = page.createElement('input')
  box.setAttribute('type', 'checkbox')
  if (checked) box.setAttribute('checked', '')
  return box
}

/** Makes an item of a list of the line that a box stands in. */
export function asTask(box: Element): void {
  const line = box.closest('li, div, p')
  if (!line || line.closest('li')) return
  const item = box.ownerDocument.createElement('li')
  item.append(...line.childNodes)
  line.replaceWith(item)
}
