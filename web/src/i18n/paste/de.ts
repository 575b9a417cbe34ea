import type en from './en'

const de: typeof en = {
  media: (count: number) =>
    count === 1
      ? '1 Bild oder eingebetteter Inhalt fehlt. Füge ihn einzeln, als Datei oder als Link ein.'
      : `${count} Bilder oder eingebettete Inhalte fehlen. Füge sie einzeln, als Dateien oder als Links ein.`,
  cut: (limit: number) => `Das Ende des eingefügten Textes fehlt. Dieses Feld fasst ${limit} Zeichen.`,
}

export default de
