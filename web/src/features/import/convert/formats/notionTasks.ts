// A to-do of Notion has its date and its people as mentions in its text.
import { today } from '@/lib/markdown/day'
import { Masked } from '@/lib/markdown/masked'
import { dateOf } from '../dates'
import { type Details, endOfTask, moveToEnd, partsOfTask, taskLines } from './tasks'

const day = String.raw`(\p{L}+ \d\d?, \d{4}|\d\d?\.? \p{L}+ \d{4}|\d+[/-]\d\d?[/-]\d+)`
const time = String.raw`(\d\d?:\d\d(?: [AP]M)?(?: \([^()]+\))?)`
/** `@March 1, 2031 9:00 AM (GMT+1)`, perhaps with an end. */
const mention = new RegExp(` ?@${day}(?: ${time})?(?: → (?:${day} ?)?${time}?)?`, 'u')

function dayOf(text: string | undefined): string | undefined {
  const date = dateOf(text)
  return date && today(date.getTime())
}

/** Of a range, the last day is the due date. Undefined if the text has no clear date. */
function detailsIn(text: string): Details | undefined {
  const [, first, firstTime, last, lastTime] = mention.exec(text) ?? []
  const [starts, due] = [dayOf(first), dayOf(last ?? first)]
  if (!starts || !due) return undefined
  return { due, starts: last && starts, time: [firstTime, lastTime].filter(Boolean).join(' → ') }
}

/** Makes the first date of each to-do in Markdown its due date. */
export function withDueDates(body: string): string {
  const text = new Masked(body)
  text.replace(taskLines, (line) => {
    const details = detailsIn(line)
    return details ? line.replace(mention, '').trimEnd() + endOfTask(details) : line
  })
  return text.shown()
}

/** The same in a page. Returns the people whom its to-dos mention. */
export function readToDos(page: Document): string[] {
  return [...page.querySelectorAll('.to-do-list > li')].flatMap((task) => {
    const [date] = partsOfTask(task, 'time')
    const details = date && detailsIn(`@${date.textContent.trim().replace(/^@/, '')}`)
    if (details) moveToEnd(date, details)
    return partsOfTask(task, '.user').map(({ textContent }) => textContent.trim().replace(/^@/, ''))
  })
}
