/** The texts about other ways to search. */
export default {
  excluded: (words: string[]) => `The minus sign leaves out notes with “${words.join('”, “')}”.`,
  instead: (query: string) => `Search for ${query} instead`,
  trash: 'Search the trash',
}
