// A page of a site. The reader replaces the gateway's plain HTML, and adds formulas, diagrams and the frame.
import '@/style.css'
import { followPageLanguage } from '@/i18n/reader'
import { site } from './addresses'
import { showNote } from './note'

void followPageLanguage().then(() => {
  if (site) showNote(document.querySelector('main')!, site.note, site.secret)
})
