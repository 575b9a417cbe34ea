/** In characters. A block whose first letter comes later runs from left to right. */
export const directionReach = 1_000

/** What has letters that nobody reads: the kind of a callout, the box of a task, a link's address, a tag. */
const marks = /\[![^\]\n]{0,140}\]|\[[xX]\]|\]\([^)\n]{0,300}\)|<\/?[a-z][^<>\n]{0,300}>/g
const rightToLeft = /[\p{Script=Hebrew}\p{Script=Arabic}\p{Script=Syriac}\p{Script=Thaana}\p{Script=Nko}\p{Script=Adlam}]/u

/**
 * The direction of a block that holds other blocks, by the first letter in its Markdown. `dir="auto"` cannot
 * find it, because browsers skip the children that have a direction of their own.
 */
export const directionOf = (source: string): 'ltr' | 'rtl' =>
  rightToLeft.test(/\p{L}/u.exec(source.slice(0, directionReach).replace(marks, ''))?.[0] ?? '') ? 'rtl' : 'ltr'
