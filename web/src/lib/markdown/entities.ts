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
    text = document.createRange().createContextualFragment(entity).textContent
    known.set(entity, text)
  }
  return text ?? entity
}
