// `FILES=<folder> npm run compare:csv` reads each CSV file of the folder as the importer does, and as LibreOffice
// (`soffice`) does with all columns as text. A file passes if its cells are equal, or if the report has a line for it.
// A name such as `jobs.windows-1250.csv` says the encoding.
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Papa from 'papaparse'
import { afterAll, expect, it } from 'vitest'
import { decode } from '../read/encoding'
import { Workspace } from '../testdata/workspace'
import { readCsv } from './formats/csv'

const folder = process.env.FILES
if (!folder) throw new Error('FILES should name a folder with CSV files')

/** LibreOffice's numbers for them. */
const charsets: Record<string, number> = {
  'utf-8': 76,
  'utf-16': 65535,
  'windows-1250': 33,
  'windows-1251': 34,
  'windows-1252': 1,
  shift_jis: 60,
  gbk: 61,
  'euc-kr': 62,
  big5: 63,
}

const out = mkdtempSync(join(tmpdir(), 'noteworks-csv-'))
const counts = { files: 0, equal: 0, reported: 0 }
afterAll(() => {
  rmSync(out, { recursive: true })
  process.stdout.write(`${JSON.stringify(counts)}\n`)
})

function byLibreOffice(name: string, separator: string, encoding: string): string[][] {
  const asText = Array.from({ length: 200 }, (_, at) => `${at + 1}/2`).join('/')
  const filter = `--infilter=CSV:${separator.charCodeAt(0)},34,${charsets[encoding]},1,${asText}`
  const format = 'csv:Text - txt - csv (StarCalc):44,34,76,1,,0,true'
  execFileSync('soffice', ['--headless', filter, '--convert-to', format, '--outdir', out, join(folder!, name)], {
    stdio: 'pipe',
  })
  return Papa.parse<string[]>(readFileSync(join(out, name), 'utf8'), { delimiter: ',', newline: '\n' }).data
}

/** The importer trims cells, and leaves out empty rows. Bytes that an encoding lacks are not compared. */
const trimmed = (rows: string[][]) =>
  rows
    .map((row) => row.map((cell) => cell.replace(/[\x80-\x9f\ufffd\p{Co}]/gu, '').trim()))
    .map((row) => row.slice(0, row.findLastIndex(Boolean) + 1))
    .filter(({ length }) => length)

it.each(readdirSync(folder).filter((name) => name.endsWith('.csv')))('%s', async (name) => {
  const bytes = readFileSync(join(folder, name))
  const encoding = name.split('.').find((part) => part in charsets) ?? 'utf-8'
  const chosen = encoding.startsWith('utf') ? undefined : encoding
  const { rows, separator } = readCsv(decode(bytes, chosen).text)
  const [ours, theirs] = [rows, byLibreOffice(name, separator, encoding)].map(trimmed)
  counts.files++
  if (JSON.stringify(ours) === JSON.stringify(theirs)) return void counts.equal++

  const { report } = await new Workspace().imports({ [name]: bytes }, { encoding: chosen })
  const reasons = report.filter((line) => /strayQuote|[eE]ncoding/.test(line))
  if (!reasons.length) expect(ours).toEqual(theirs)
  process.stdout.write(`${reasons.join('\n')}\n`)
  counts.reported++
})
