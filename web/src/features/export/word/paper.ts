export interface Size {
  width: number
  height: number
}

// In twips, Word's unit: a twentieth of a point.
const a4 = { width: 11_906, height: 16_838 }
const letter = { width: 12_240, height: 15_840 }
const margin = 1_304
const twipsPerPixel = 15

/** The regions that use Letter, according to CLDR. */
const letterLanguage = /-(?:BZ|CA|CL|CO|CR|GT|MX|NI|PA|PH|PR|SV|US|VE)\b/

/** The page for a language tag such as `en-US`, and the room within its margins, in pixels. */
export function paperFor(language: string) {
  const size = letterLanguage.test(language) ? letter : a4
  const within = (length: number) => Math.floor((length - 2 * margin) / twipsPerPixel)
  return {
    page: { size, margin: { top: margin, right: margin, bottom: margin, left: margin } },
    room: { width: within(size.width), height: within(size.height) },
  }
}

/** The most that a list or a quote indents, in pixels. */
const indentStep = 48

/** What the lists and quotes around an element leave of a width, in pixels. */
export function widthAt(element: Element, width: number): number {
  const around = element.parentElement?.closest('li, blockquote')
  return around ? Math.max(widthAt(around, width) - indentStep, indentStep) : width
}
