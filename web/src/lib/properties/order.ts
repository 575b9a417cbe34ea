// Orders values as the note service orders the rows of a view. Both run its property/testdata/order.json.
import { parseAmount } from './amount'

const collator = new Intl.Collator(undefined, { numeric: true, sensitivity: 'base' })

/** Returns the comparison for the values of one column: amounts, then texts, and in both directions empty ones last. */
export function comparing(values: string[], direction: 1 | -1 = 1): (a: string, b: string) => number {
  const amounts = new Map(values.map((text) => [text, parseAmount(text)]))
  const votes = [...amounts.values()].reduce((sum, amount) => sum + (amount?.vote ?? 0), 0)
  const reading = votes > 0 ? 'withComma' : 'withPoint'
  return (a, b) => {
    if (!a || !b) return Number(!a) - Number(!b)
    const [first, second] = [amounts.get(a), amounts.get(b)]
    if (first && second) return direction * (first[reading] - second[reading])
    return direction * (Number(!first) - Number(!second) || collator.compare(a, b))
  }
}
