import type en from './en'

const de: typeof en = {
  image: 'Bild von {host} zeigen',
  imageNamed: '„{alt}“ von {host} zeigen',
  imageWhy: 'Wenn du das Bild lädst, erfährt {host}, dass du diese Notiz liest.',
  done: 'Erledigt:',
  open: 'Zu tun:',
  heading: 'Link zu dieser Überschrift',
  copy: 'Code kopieren',
  contents: 'Inhalt',
  untitled: 'Ohne Titel',
  noNote: 'gelöscht oder nicht mit dir geteilt',
  visitor: 'zu Besuch',
  nobody: 'nicht mehr dabei',
}
export default de
