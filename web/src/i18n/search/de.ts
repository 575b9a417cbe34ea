import type en from './en'

const de: typeof en = {
  excluded: (words: string[]) => `Das Minuszeichen schließt Notizen mit „${words.join('“, „')}“ aus.`,
  instead: (query: string) => `Stattdessen nach ${query} suchen`,
  trash: 'Im Papierkorb suchen',
}

export default de
