// Reads units as unit.go of the note service does.

/** A known multiple of a unit is that unit with a factor. */
export interface Unit {
  unit: string
  factor: number
}

const tableOf = <Value>(...parts: Record<string, Value>[]) => new Map(parts.flatMap((part) => Object.entries(part)))

const factors = tableOf(
  { m: 1e-3, c: 1e-2, k: 1e3, K: 1e3, M: 1e6, G: 1e9, bn: 1e9, T: 1e12 },
  { Ki: 2 ** 10, Mi: 2 ** 20, Gi: 2 ** 30, Ti: 2 ** 40 },
)
const seconds = tableOf(
  { sec: 1, second: 1, min: 60, minute: 60, h: 3600, hr: 3600, hour: 3600 },
  { d: 86400, day: 86400, w: 604800, week: 604800 },
)
/** The magnitudes that mean something else without a currency. */
const ofMoney = tableOf({ m: 'M', B: 'bn' })

const multiple = /^(?:([mck]|[KMGT]i?)([sgmlBW]|Wh|Hz)|([kKM]|bn) ?(\p{Sc}|[A-Z]{3})?)$/u

/** An ordinal number has no unit, and a plural is that of its singular. */
const ending = /^(?:st|nd|rd|th)$|\Bs$/

export const isCurrency = (text: string): boolean =>
  /^(?:\p{Lu}*\p{Sc}|(?:kr|Fr)\.?|Rp)$/u.test(text) ||
  (/^[A-Z]{3}$/.test(text) && Intl.supportedValuesOf('currency').includes(text))

/** Reads what stands around a number. */
export function unitOf(before: string, after: string): Unit | undefined {
  if ((before && !isCurrency(before)) || !/^(?:[\p{L}\p{S}%/]|$)/u.test(after)) return undefined
  const unit = (name: string, factor: number) => ({ unit: (before + name).replace('EUR', '€'), factor })
  const parts = multiple.exec((before && ofMoney.get(after)) || after)
  if (parts) return unit(parts[2] ?? parts[4] ?? '', factors.get(parts[1] ?? parts[3]!)!)
  const duration = seconds.get(after.replace(/s$/, ''))
  return duration ? unit('s', duration) : unit(after.replace(ending, ''), 1)
}
