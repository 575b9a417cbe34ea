import { locale } from '@/i18n'

const units = ['byte', 'kilobyte', 'megabyte', 'gigabyte'] as const

/** A size as people read it: 1.2 MB. */
export function sizeInWords(bytes: number): string {
  const power = Math.min(Math.floor(Math.log10(bytes || 1) / 3), units.length - 1)
  const value = bytes / 1000 ** power
  return new Intl.NumberFormat(locale.value, {
    style: 'unit',
    unit: units[power],
    unitDisplay: power ? 'short' : 'long',
    maximumFractionDigits: value < 10 ? 1 : 0,
  }).format(value)
}
