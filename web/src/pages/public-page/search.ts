import type { LinkedPage, LinkedPageList } from '@/api/gen/user'
import { t } from '@/i18n/reader'
import { marked } from '@/pages/search/highlight'
import { isForInputMethod } from '@/ui/inputMethod'
import { element } from '@/ui/element'
import { addressOf } from './addresses'
import { quietButton } from './dom'
import { titleOf } from './navigation'
import { type Refusal, searchLink } from './open'
import { fragmentFor } from './place'

/** Milliseconds between the last key and the request. */
const delay = 250

const problems: Partial<Record<Refusal, Parameters<typeof t>[0]>> = {
  gone: 'reader.gone',
  protected: 'reader.searchProtected',
  tooMany: 'reader.tooMany',
}

/** A search of the link's notes. Its results take the place of the tree while the field has words. */
export function searchOf(secret: string, tree: HTMLElement): { box: HTMLElement; field: HTMLInputElement } {
  const field = element('input', 'field')
  Object.assign(field, {
    type: 'search',
    maxLength: 200,
    placeholder: t('reader.search'),
    ariaLabel: t('reader.search'),
  })
  const status = element('p', 'px-5 text-s text-muted')
  status.role = 'status'
  const results = element('div', 'scroll px-2.5 py-1 empty:hidden')
  const box = element('div', 'flex min-h-0 flex-col', element('div', 'p-3', field), status, results)
  box.role = 'search'

  let shownQuery = ''
  function show(query: string, message: string, ...content: Node[]) {
    shownQuery = query
    tree.hidden = !!query
    status.textContent = message
    results.replaceChildren(...content)
  }

  async function search() {
    const query = field.value.trim()
    if (!query) return show('', '')
    if (!results.querySelector('a')) show(query, t('reader.searching'))
    const answer = await searchLink(secret, query)
    if (query !== field.value.trim()) return
    if (typeof answer === 'string') {
      return show(query, t(problems[answer] ?? 'reader.searchFailed'), quietButton(t('reader.retry'), retry))
    }
    show(query, summaryOf(answer), element('ul', '', ...answer.items.map((page) => hitOf(page, query))))
  }

  function retry() {
    field.focus()
    void search()
  }

  let timer: number | undefined
  field.oninput = () => {
    clearTimeout(timer)
    timer = window.setTimeout(search, field.value ? delay : 0)
  }
  field.onkeydown = (event) => {
    if (event.key !== 'Enter' || isForInputMethod(event)) return
    if (shownQuery === field.value.trim()) results.querySelector('a')?.click()
  }
  box.onkeydown = (event) => moveFocus(event, [field, ...results.querySelectorAll('a')])
  return { box, field }
}

function moveFocus(event: KeyboardEvent, stops: HTMLElement[]): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  if (!step || isForInputMethod(event)) return
  event.preventDefault()
  stops[stops.indexOf(event.target as HTMLElement) + step]?.focus()
}

function summaryOf({ items, truncated }: LinkedPageList): string {
  if (truncated) return t('reader.truncated')
  return items.length ? t('reader.hits', { n: String(items.length) }) : t('reader.noHits')
}

function hitOf(page: LinkedPage, query: string): HTMLElement {
  const withMarks = (words: string) =>
    marked(words, query.replaceAll('"', ' ')).map(({ text, hit }) => (hit ? element('mark', '', text) : text))
  const title = element('bdi', 'block font-medium', ...withMarks(titleOf(page)))
  const excerpt = element('bdi', 'block text-s text-muted', ...withMarks(page.excerpt ?? ''))
  const link = element('a', 'row block py-2', title, excerpt)
  link.href = addressOf(page.id) + fragmentFor(query)
  return element('li', '', link)
}
