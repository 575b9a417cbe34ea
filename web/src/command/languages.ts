/** Stands for `lib/markdown/languages.ts`: nothing is coloured here. */
export const languageOf = () => null
