/** The texts about incomplete results, and other ways to search. */
export default {
  excluded: (words: string[]) => `The minus sign leaves out notes with “${words.join('”, “')}”.`,
  instead: (query: string) => `Search for ${query} instead`,
  behind: 'The search is catching up with many changes. Some notes may be missing.',
  truncated: 'More notes match than the search can list. Add a word or a filter.',
  trash: 'Search the trash',
}
