// The page for readers of a public link. It has no session and loads nothing of the app; its
// JavaScript has a budget of its own in scripts/check-size.mjs.
import '@/style.css'
import { base } from '@/api/base'
import { followBrowserLanguage, t } from '@/i18n/reader'
import { element } from '@/ui/element'
import { button } from './dom'
import { titleOf } from './navigation'
import { showNote } from './note'
import { openLink, type Refusal } from './open'

const secret = location.pathname.slice(`${base}/p/`.length)
const languageLoaded = followBrowserLanguage()
const page = document.querySelector('main')!

/** A page with a message instead of a note. */
function showMessage(title: string, text: string, ...more: Node[]): void {
  document.title = title
  page.replaceChildren(element('h1', 'text-l font-semibold', title), element('p', 'mt-2 text-muted', text), ...more)
}

/** Few links have a password, so its form loads only for those that do. */
async function askPassword(problem: Refusal): Promise<void> {
  const { passwordForm } = await import('./password')
  const form = passwordForm(problem, show)
  showMessage(t('reader.protected'), t('reader.protectedBody'), form)
  form.querySelector('input')!.focus()
}

async function show(password?: string): Promise<void> {
  const answer = await openLink(secret, password)
  await languageLoaded
  if (typeof answer === 'object') {
    document.title = titleOf(answer)
    return showNote(page, answer, secret)
  }
  if (answer === 'gone') return showMessage(t('reader.gone'), t('reader.goneBody'))
  if (answer !== 'away') return askPassword(answer)
  const retry = button(t('reader.retry'))
  retry.onclick = () => {
    retry.disabled = true
    void show(password)
  }
  showMessage(t('reader.away'), t('reader.awayBody'), retry)
}

// A page that comes back from the browser's memory may show a note whose link has ended.
addEventListener('pageshow', ({ persisted }) => persisted && location.reload())
void show()
