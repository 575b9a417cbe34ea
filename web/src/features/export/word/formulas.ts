/** A bar that is sized, in a text or among an array's columns, and any other command. */
const other = /\\(?:left|right|middle|[bB]igg?[lrm]?)\b\s*\\?.|\\(?:text\w*|begin\{\w*array\})\s*\{[^}]*\}|\\./
const barOrOther = new RegExp(String.raw`(\||\\[lr]?vert\b)|${other.source}`, 'g')

/** LibreOffice shows the bar of P(A|B) as a logical "or", unless it is text. The library reads a formula's source. */
export function keepBars(body: HTMLElement): void {
  for (const source of body.querySelectorAll('annotation')) {
    source.textContent = source.textContent.replace(barOrOther, (found, bar) => (bar ? '{\\text{|}}' : found))
  }
}
