import type en from './en'

const de: typeof en = {
  excluded: (words: string[]) => `Das Minuszeichen schließt Notizen mit „${words.join('“, „')}“ aus.`,
  instead: (query: string) => `Stattdessen nach ${query} suchen`,
  behind: 'Die Suche holt gerade viele Änderungen nach. Einige Notizen können fehlen.',
  truncated: 'Es passen mehr Notizen, als die Suche auflisten kann. Ein weiteres Wort oder ein Filter hilft.',
  trash: 'Im Papierkorb suchen',
}

export default de
