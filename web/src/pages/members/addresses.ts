/**
 * The e-mail addresses in a pasted text, each once: from lines, lists with commas or semicolons, a
 * table, or the recipients of a mail with their names. The server decides whether they are valid.
 */
export function addressesIn(text: string): string[] {
  const words = text.toLowerCase().split(/[\s,;:<>()[\]"]+/)
  return [...new Set(words.filter((word) => word.includes('@')).map((word) => word.replace(/^'+|['.]+$/g, '')))]
}

/** The domains in a text such as "@Example.org, example.com". */
export const domainsIn = (text: string): string[] => text.toLowerCase().split(/[\s,;@]+/).filter(Boolean)
