// A page of a site. The reader replaces the gateway's plain HTML, and adds formulas, diagrams and the frame.
import '@/style.css'
import { followBrowserLanguage } from '@/i18n/reader'
import { site } from './addresses'
import { showNote } from './note'

void followBrowserLanguage().then(() => {
  if (site) showNote(document.querySelector('main')!, site.note, site.secret)
})
