// @vitest-environment jsdom
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { size } from '@/testing/size'
import { tarOf } from '../testdata/tar'
import { Workspace } from '../testdata/workspace'
import { type Files, zipOf } from '../testdata/zip'
import { gunzipped } from './unpack'

/** A zip file whose list says that its last file has this size. */
async function claiming(size: number, files: Files): Promise<Uint8Array> {
  const zip = Buffer.from(await zipOf(files))
  zip.writeUInt32LE(size, zip.lastIndexOf('PK\x01\x02') + 24)
  return zip
}

/** A small file that says it has this size. */
const large = (name: string, text: string, size: number) => Object.defineProperty(new File([text], name), 'size', { value: size })

describe('a zip file', () => {
  it('loses only the files whose paths leave it', async () => {
    const zip = await zipOf({ 'a.md': 'a', '../up.md': 'b', 'in/../../up.md': 'c', '..\\back.md': 'd' })
    expect(await new Workspace().imports({ 'x.zip': zip })).toEqual({
      made: 1,
      report: ['x.zip: ../up.md: outside', 'x.zip: in/../../up.md: outside', 'x.zip: ..\\back.md: outside'],
    })
  })

  it('is refused if it unpacks to far more than its size', async () => {
    expect(await new Workspace().imports({ 'x.zip': await claiming(300 << 20, { 'a.md': 'a', 'b.md': 'b' }) })).toEqual({ made: 0, report: ['x.zip: bomb'] })
  })

  it('has one allowance for all zip files in it', async () => {
    const inner = await claiming(200 << 20, { 'a.bin': 'a' })
    const { report } = await new Workspace().imports({ 'x.zip': await zipOf({ 'one.zip': inner, 'two.zip': inner }) })
    expect(report).toEqual(['x/two.zip: bomb', 'x/one/a.bin: notLinked'])
  })

  it('gives no more of a file than it has announced', async () => {
    expect(await new Workspace().imports({ 'x.zip': await claiming(10, { 'a.md': 'a'.repeat(1 << 20) }) })).toEqual({ made: 0, report: ['x/a.md: unreadable'] })
  })

  it('of Word is a bomb if it has more than it has announced', async () => {
    const word = await claiming(10, { 'word/document.xml': 'a'.repeat(1 << 20) })
    expect(await new Workspace().imports({ 'x.docx': word })).toEqual({ made: 0, report: ['x.docx: bomb'] })
  })

  it.each([0, 6])('in a zip file is read, at level %i', async (level) => {
    const workspace = new Workspace()
    const inner = await zipOf({ 'a.md': 'inside', 'large.bin': [new Uint8Array(9 << 20), { level: 0 }] })
    await workspace.imports({ 'x.zip': await zipOf({ 'inner.zip': [inner, { level }] }) })
    expect(workspace.note('a')).toMatchObject({ body: 'inside', parent: 'inner' })
  })

  it('names hidden notes and second files of a name, and no clutter', async () => {
    const files = { 'x.zip': await zipOf({ 'a.md': 'a', '.trash/b.md': 'b', '.obsidian/app.json': '{}', '__MACOSX/._a.md': '' }), 'x (1).zip': await zipOf({ 'a.md': 'other' }) }
    expect(await new Workspace().imports(files)).toEqual({ made: 1, report: ['x/.trash/b.md: hidden', 'x/a.md: twice'] })
  })
})

describe('a tar file', () => {
  it('is refused if it is cut off', async () => {
    expect(await new Workspace().imports({ 'x.tar': tarOf({ 'a.md': 'a'.repeat(600) }).subarray(0, 1_000) })).toEqual({ made: 0, report: ['x.tar: unreadable'] })
  })

  it('is unpacked only up to a limit', async () => {
    const { size } = await gunzipped(new Blob([gzipSync(Buffer.alloc(20 << 20))]), 1 << 20)
    expect(size).toBeGreaterThan(1 << 20)
    expect(size).toBeLessThan(2 << 20)
  })
})

it('only Evernote files may be larger than a file in a note', async () => {
  const enex = '<en-export><note><title>a</title><content>b</content></note></en-export>'
  const files = [large('all.enex', enex, 2e9), large('long.md', '', 2e9), large('film.mp4', '', 2e9), new File(['[it](film.mp4)'], 'a.md')]
  expect(await new Workspace().imports(files)).toEqual({ made: 2, report: ['long.md: tooLarge', 'film.mp4: tooLarge'] })
})

it('names of 200 characters stay whole', async () => {
  const name = 'Ü'.repeat(200)
  const workspace = new Workspace()
  const { report } = await workspace.imports({ 'x.zip': await zipOf({ [`${name}.md`]: `![[${name}.png]]`, [`${name}.png`]: 'png', 'a.md': `[[${name}|it]]` }) })
  expect(report).toEqual([])
  expect(workspace.note(name)?.body).toBe(`![${name}.png](file:${name}.png)`)
  expect(workspace.note('a')?.body).toBe(`[it](note:${name})`)
})

it('thousands of notes of one name arrive once, with their links', { timeout: 120_000 }, async () => {
  const count = size(2_000, 20_000)
  const files = Object.fromEntries(Array.from({ length: count }, (_, at) => [`V/${at}/index.md`, `---\ntitle: N${at}\n---\n[[${(at + 1) % count}/index|next]]`]))
  const workspace = new Workspace()
  expect(await workspace.imports(files, { isFlat: true })).toEqual({ made: count, report: [] })
  expect(workspace.note('N1234')?.body).toBe('[next](note:N1235)')
})
