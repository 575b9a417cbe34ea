import { expect, it } from 'vitest'
import { daysOf, movedDate } from './month'

it.each([
  ['2027-02', '2027-02-01', '2027-02-28'],
  ['2027-05', '2027-04-26', '2027-06-06'],
])('shows %s in whole weeks', (month, first, last) => {
  const days = daysOf(month)
  expect([days[0], days.at(-1)]).toEqual([first, last])
})

it('moves only the dates on the day, and keeps their times', () => {
  const value = ['2027-03-04T15:30', '2027-03-04', '2027-03-09', 'soon']
  expect(movedDate(value, '2027-03-04', '2027-03-09')).toEqual(['2027-03-09T15:30', '2027-03-09', 'soon'])
})
