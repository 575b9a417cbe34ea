// Reads numbers as amount.go of the note service does.
import { isCurrency, type Unit, unitOf } from './unit'

/** A number of some unit, which may be empty. */
export interface Amount {
  unit: string
  /** Its values with either decimal separator. They differ if it is ambiguous, as 1,200 is. */
  withPoint: number
  withComma: number
  /** 1 if it can only have a decimal comma, and -1 if it can only have a decimal point. */
  vote: number
}

export function parseAmount(text: string): Amount | undefined {
  const parts = partsOf(text)
  if (!parts) return undefined
  const [point, comma] = [parseNumber(parts.digits, '.', ','), parseNumber(parts.digits, ',', '.')]
  const either = point ?? comma
  if (either === undefined) return undefined
  const vote = Number(point === undefined) - Number(comma === undefined)
  return { unit: parts.unit, withPoint: parts.factor * either, withComma: parts.factor * (comma ?? either), vote }
}

function partsOf(text: string): (Unit & { digits: string }) | undefined {
  const found = /^(\D*)(\d(?:[\d \u00a0\u202f.,'’]*\d)?)(\D*?)\.*$/.exec(text)
  if (!found) return undefined
  let [before, digits, after] = found.slice(1) as [string, string, string]
  if (before.endsWith('.') && !isCurrency(before)) [before, digits] = [before.slice(0, -1), `.${digits}`]
  // Accountants write a negative amount in parentheses.
  if (before.includes('(') && after.includes(')')) [before, after] = [before.replace('(', '-'), after.replace(')', '')]
  const unit = unitOf(before.replace(/^[\s+−-]+|[\s+−-]+$/g, ''), after.trim())
  return unit && { ...unit, factor: /[-−]/.test(before) ? -unit.factor : unit.factor, digits }
}

/** Spaces and apostrophes separate thousands, too. In India, groups have two digits: 1,20,000. */
function parseNumber(text: string, decimal: string, thousands: string): number | undefined {
  const [whole = '', fraction = '', ...more] = text.split(decimal)
  const grouped = whole.replace(new RegExp(`[${thousands}\\s'’]+`, 'g'), ' ')
  const shape = thousands === ',' ? /^(?:\d*|[1-9]\d{0,2}(?: \d{2,3})* \d{3})$/ : /^(?:\d*|[1-9]\d{0,2}(?: \d{3})+)$/
  if (more.length || /\D/.test(fraction) || !shape.test(grouped)) return undefined
  return Number(`${grouped.replaceAll(' ', '')}.${fraction}`)
}
