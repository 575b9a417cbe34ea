const separators = /[\s,;:<>"|、。،؛•·“”«»\p{Ps}\p{Pe}]+/u
/** Bullets, quotes and punctuation around a word. An address can begin with `_` or `+`. */
const signsAround = /^[^\p{L}\p{N}@_+]+|[^\p{L}\p{M}\p{N}@]+$/gu
const domain = /[\p{L}\p{N}]{2}\.\p{L}{2}/u

/** The words of a text in lower case, without invisible characters and full-width forms. */
function wordsIn(text: string): string[] {
  const plain = text.normalize('NFKC').replace(/\p{Cf}/gu, '').replaceAll('’', "'").toLowerCase()
  return plain.split(separators).map((word) => word.replace(/^_+(.*)_$/, '$1').replace(signsAround, ''))
}

/**
 * The e-mail addresses in a pasted text, each once: from lines, lists with commas or semicolons, a
 * table, or the recipients of a mail with their names. The server decides whether they are valid.
 */
export function addressesIn(text: string): string[] {
  return [...new Set(wordsIn(text).filter((word) => word.includes('@')))]
}

/** The lines without an address, and the parts of other lines that look like a mistyped one. */
export function skippedIn(text: string): string[] {
  const lines = text.split(/[\r\n]+/).filter((line) => /[\p{L}\p{N}]/u.test(line))
  const skipped = lines.flatMap((line) => (addressesIn(line).length ? line.split(/[,;，；、]/).flatMap(mistypedIn) : line))
  return [...new Set(skipped.map((part) => part.trim()))]
}

function mistypedIn(entry: string): string[] {
  const addresses = addressesIn(entry)
  if (!addresses.length) return domain.test(entry) ? [entry] : []
  return wordsIn(entry).filter((word) => domain.test(word) && !addresses.some((address) => address.includes(word)))
}

/** The domains in a text such as "@Example.org, example.com". */
export const domainsIn = (text: string): string[] => text.toLowerCase().split(/[\s,;@]+/).filter(Boolean)
