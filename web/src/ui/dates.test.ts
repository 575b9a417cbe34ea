import { describe, expect, it, vi } from 'vitest'
import { fullDate, periodOf, relativeDate } from './dates'

const now = Date.parse('2026-06-15T12:00:00Z')
const ago = (seconds: number) => relativeDate(new Date(now - seconds * 1000).toISOString(), now, 'en', 'just now')

describe('relative dates', () => {
  it.each([
    [0, 'just now'],
    [-30, 'just now'],
    [61, '1m ago'],
    [3 * 3600 + 10, '3h ago'],
    [86_400, 'yesterday'],
    [3 * 86_400, '3d ago'],
    [10 * 86_400, 'Jun 5'],
    [400 * 86_400, 'May 11, 2025'],
  ])('%d s', (seconds, words) => {
    expect(ago(seconds)).toBe(words)
  })

  it('are words, not negative numbers', () => {
    expect(relativeDate(new Date(now - 180_000).toISOString(), now, 'fr', '')).toMatch(/^il y a 3\smin$/)
  })

  it('count the days of the calendar', () => {
    const monday = new Date(2026, 5, 15, 10)
    const seen = (date: number, hours: number) => relativeDate(monday.toISOString(), new Date(2026, 5, date, hours).getTime(), 'en', 'just now')
    expect(seen(16, 11)).toBe('yesterday')
    expect(seen(17, 9)).toBe('2d ago')
  })
})

it('makes one format for all rows of a list', () => {
  const { DateTimeFormat } = Intl
  const make = vi.spyOn(Intl, 'DateTimeFormat').mockImplementation(function (...given) {
    return new DateTimeFormat(...given)
  })
  fullDate('2026-06-15T12:00:00Z', 'de')
  expect(fullDate('2026-06-16T12:00:00Z', 'de')).toContain('Juni 2026')
  expect(make).toHaveBeenCalledTimes(1)
  make.mockRestore()
})

describe('the period', () => {
  it('contains its last day', () => {
    const { from, to } = periodOf('2026-12-01', '2026-12-31')
    expect(new Date(from!)).toEqual(new Date(2026, 11, 1))
    expect(new Date(to!)).toEqual(new Date(2027, 0, 1))
    expect(periodOf('', 'no date')).toEqual({})
  })
})
