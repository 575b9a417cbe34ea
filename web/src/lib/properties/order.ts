// Orders values as the note service orders the rows of a view. Both run its property/testdata/order.json.
import { parseAmount } from './amount'

const collator = new Intl.Collator(undefined, { numeric: true, sensitivity: 'base' })

/** Gives all decimals one length, so that they compare as whole numbers. A version such as v1.10 has none. */
const padded = (text: string) =>
  text.replace(/(?<![\d.v])\d+\.\d+(?!\.?\d)/gi, (number) => number.padEnd(number.indexOf('.') + 16, '0'))

/**
 * Returns the comparison for the values of one column: amounts and texts that begin with a digit, then other texts,
 * and in both directions empty ones last. The amounts of one unit stay together, at the place of their first as a text.
 */
export function comparing(values: string[], direction: 1 | -1 = 1): (a: string, b: string) => number {
  const amounts = new Map(values.map((text) => [text, parseAmount(text)]))
  const places = new Map<string, string>()
  let votes = 0
  for (const [text, amount] of amounts) {
    if (!amount) continue
    votes += amount.vote
    const [place, first] = [padded(text.replace(/^\D+/, '')), places.get(amount.unit)]
    if (!first || collator.compare(place, first) < 0) places.set(amount.unit, place)
  }
  const reading = votes > 0 ? 'withComma' : 'withPoint'
  function keyOf(text: string) {
    const amount = amounts.get(text)
    const place = amount ? places.get(amount.unit)! : padded(text)
    return { isWord: Number(/^\D/.test(place)), place, unit: amount?.unit ?? '', value: amount?.[reading] ?? 0 }
  }
  return (first, second) => {
    if (!first || !second) return Number(!first) - Number(!second)
    const [a, b] = [keyOf(first), keyOf(second)]
    const byPlace = a.isWord - b.isWord || collator.compare(a.place, b.place)
    return direction * (byPlace || a.unit.localeCompare(b.unit) || a.value - b.value)
  }
}
