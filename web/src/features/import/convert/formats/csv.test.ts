// @vitest-environment jsdom
import { expect, it } from 'vitest'
import { Workspace } from '../../testdata/workspace'
import { readCsv } from './csv'

// The cells are those of LibreOffice 7.4.
it.each([
  ['a,"b ""c"", d\ne",f', ['a', 'b "c", d\ne', 'f'], []],
  ['a, "b, c", d', ['a', 'b, c', ' d'], []],
  ['a,5" pipe,c', ['a', '5" pipe', 'c'], []],
  ['Tea,"Best" in town,z', ['Tea', '"Best" in town', 'z'], [1]],
  ['a,"say "hi" ok",c', ['a', 'say "hi" ok', 'c'], [1]],
  ['a,"say "hi"",c', ['a', '"say "hi""', 'c'], [1]],
  ['a,"say \\"hi\\" ok",c', ['a', 'say \\"hi\\" ok', 'c'], [1]],
  ['a,"b"c,d', ['a', '"b"c', 'd'], [1]],
])('the line %j has its cells, and takes none of the next', (line, cells, irregular) => {
  expect(readCsv(`${line}\nx,"y",z\n`)).toMatchObject({ rows: [cells, ['x', 'y', 'z']], irregular })
})

it.each([
  ['Name,A\nTea,"Best" in town\nJam,"x"', ['Tea', 'Jam'], ['partly strayQuote 2']],
  ['Team,Members,,\nRed,Ann,Ben,Cy', ['Red'], ['partly head Team, Members']],
  ['Saved:,today\nName,A,B,C\nTea,1,2,3', ['Tea'], ['partly head Name, A, B, C']],
  ['Jobs,2031\n\nName,A,B,C\nTea,1,2,3', ['Tea'], ['partly head Name, A, B, C']],
  ['Name;Price;A\nTea;1,50\nJam;2,20;x\nOil;0,30', ['Tea', 'Jam', 'Oil'], []],
  ['Name,A,B\nTea\nJam,1,2', ['Tea', 'Jam'], []],
  ['Name\nTea, black\nJam\nOil', ['Tea, black', 'Jam', 'Oil'], ['partly oneColumn']],
])('the rows of %j become notes, and the report names each guess', async (text, titles, guesses) => {
  const workspace = new Workspace()
  const { report } = await workspace.imports({ 'a.csv': text }, { hasRowNotes: true })
  expect(workspace.notes.slice(1).map(({ title }) => title)).toEqual(titles)
  expect(report).toEqual(guesses.map((guess) => `a.csv: ${guess}`))
})

it.each([
  ['a3f3649f', undefined, '£ód', ['a.csv: partly encoding windows-1252']],
  ['a3f3649f', 'windows-1250', 'Łódź', []],
  ['938c8b9e', 'shift_jis', '東京', []],
  ['b1b1bea9', 'gbk', '北京', []],
  ['a3f364', 'utf-8', '\ufffd', ['a.csv: partly wrongEncoding utf-8']],
  ['c581c3b3', 'gbk', 'Łó', []],
])('the bytes %s are read with the encoding %s as %s', async (hex, encoding, text, report) => {
  const workspace = new Workspace()
  expect((await workspace.imports({ 'a.csv': Buffer.from(hex, 'hex') }, { encoding })).report).toEqual(report)
  expect(workspace.note('a')!.body).toContain(text)
})

it('a web page is read in the encoding that it names', async () => {
  const workspace = new Workspace()
  const page = Buffer.from('<meta charset="windows-1250"><p>\xa3\xf3d\x9f', 'latin1')
  expect((await workspace.imports({ 'a.html': page })).report).toEqual([])
  expect(workspace.note('a')!.body).toBe('Łódź')
})
