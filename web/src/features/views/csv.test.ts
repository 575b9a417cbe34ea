// @vitest-environment jsdom
import { expect, it, onTestFinished, vi } from 'vitest'
import type { Row } from '@/api/gen/note'
import { newTable } from '@/lib/properties/template'
import { readViews, type View } from '@/lib/properties/view'
import { addressesIn, csvOf } from './csv'

it.each([
  ['=1+1\nx', "'=1+1\nx"],
  [' @SUM(A1)', "' @SUM(A1)"],
  ['+49 30', "'+49 30"],
  ['-1+2', "'-1+2"],
  ['007', "'007"],
  ['c, d', 'c, d'],
  [['a', 'c, d'], 'a, ""c, d""'],
  ['-1.5', '-1.5'],
  ['a "b"', 'a ""b""'],
  [[`[@Ann](/people/${crypto.randomUUID()})`, 'Ben'], 'Ann, Ben'],
])('writes %j so that a spreadsheet does not run or change it', (value, cell) => {
  const properties: Row['properties'] = { '=a': value }
  const csv = csvOf(readViews(newTable('All'))[0] as View, [{ title: '=b', properties } as Row], () => undefined)
  expect(csv).toBe(`\ufeff"Title","'=a"\r\n"'=b","${cell}"`)
})

it('has present names, and times in the zone of the reader', () => {
  vi.stubEnv('TZ', 'America/St_Johns')
  onTestFinished(() => void vi.unstubAllEnvs())
  const ann = `/people/${crypto.randomUUID()}`
  const properties: Row['properties'] = { A: `[@Ann Old](${ann})`, B: '2031-05-25T01:30+02:00', C: '2031-05-25T01:30' }
  const rows = [{ title: 'Roof', properties } as Row]
  expect([...addressesIn(rows)]).toEqual([ann])
  const csv = csvOf(readViews(newTable('All'))[0] as View, rows, () => 'Ann New')
  expect(csv.split('\r\n')[1]).toBe('"Roof","Ann New","2031-05-24T21:00-02:30","2031-05-25T01:30"')
})
