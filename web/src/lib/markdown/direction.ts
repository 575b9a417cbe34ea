/** In characters. A block whose first letter comes later runs from left to right. */
export const directionReach = 1_000

/** Letters that nobody reads: a callout's kind, a task's box, a link's address, a tag, a footnote, an entity. */
const marks = /\[![^\]\n]{0,140}\]|\[[xX]\]|\]\([^)\n]{0,300}\)|<\/?[a-z][^<>\n]{0,300}>|\[\^[^\]\s]{1,140}\]|&\w+;/g
/** A letter, or one of the two invisible marks of direction. */
const directed = /[\p{L}\u200e\u200f]/u
const rightToLeft =
  /[\u200f\p{Script=Hebrew}\p{Script=Arabic}\p{Script=Syriac}\p{Script=Thaana}\p{Script=Nko}\p{Script=Adlam}]/u

/**
 * The direction of a block that holds other blocks, by the first letter in its Markdown. `dir="auto"` cannot
 * find it, because browsers skip the children that have a direction of their own.
 */
export const directionOf = (source: string): 'ltr' | 'rtl' =>
  rightToLeft.test(directed.exec(source.slice(0, directionReach).replace(marks, ''))?.[0] ?? '') ? 'rtl' : 'ltr'
