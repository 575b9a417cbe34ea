import type en from './en'

const de: typeof en = {
  add: 'Bilder oder Dateien einfügen',
  keepMetadata: 'Ort und Kameradaten behalten',
  stripped: (name: string) => `„${name}“ wurde ohne Ort und Kameradaten eingefügt.`,
  keepsMetadata: (name: string) => `„${name}“ verrät jetzt Ort und Zeit der Aufnahme.`,
  picture: 'Bild',
  enlarge: (name: string) => (name ? `„${name}“ vergrößern` : 'Bild vergrößern'),
  save: 'Bild speichern',
  sending: (percent: number) => `Wird gesendet: ${percent} %`,
  refused: (reason: string) => `Nicht gesendet. ${reason}`,
  giveUp: 'Nicht senden',
  absent: (name: string) => `„${name}“ ist nicht da. Vielleicht wird die Datei noch gesendet: Versuche es noch einmal.`,
  away: (name: string) => `„${name}“ kann gerade nicht geladen werden. Versuche es noch einmal.`,
  unknown: (name: string) => `Dein Browser kann „${name}“ nicht anzeigen. Speichere die Datei stattdessen.`,
  loading: 'Wird geladen …',
  newNote: 'Keine Verbindung. Du kannst Dateien einfügen, sobald diese Notiz gesendet wurde.',
}

export default de
