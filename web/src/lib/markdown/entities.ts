/** Decoded entities. There are 2,125 names, so a text with more than this many is not a real one. */
const known = new Map<string, string>()
const maxKnown = 5_000

/**
 * Takes the place of the package entities in the built app: it decodes one HTML entity by its name,
 * such as `&amp;`. Browsers know all of them, and the package's table is 16 kB of JavaScript, gzip.
 */
export function decodeHTMLStrict(entity: string): string {
  let text = known.get(entity)
  if (text === undefined && known.size < maxKnown) {
    text = decodeByBrowser(entity)
    known.set(entity, text)
    if (known.size === maxKnown) queueMicrotask(() => known.clear()) // the next text starts afresh
  }
  return text ?? entity
}

/** A browser also decodes the beginning of a name, such as `&not` in `&notit;`. Markdown does not. */
function decodeByBrowser(entity: string): string {
  const text = document.createRange().createContextualFragment(entity).textContent
  return text.length > 1 && text.endsWith(';') ? entity : text
}
