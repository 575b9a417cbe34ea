// @vitest-environment jsdom
import { expect, it, vi } from 'vitest'
import { Workspace } from '../../testdata/workspace'
import { zipOf } from '../../testdata/zip'

// Its version for Node.js takes no ArrayBuffer.
vi.mock('mammoth', () => vi.importActual('mammoth/mammoth.browser.js'))
vi.setConfig({ testTimeout: 60_000 })

const namespace = 'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"'
const run = (text: string) => `<w:r><w:t xml:space="preserve">${text}</w:t></w:r>`
const line = (text: string, properties = '') => `<w:p><w:pPr>${properties}</w:pPr>${run(text)}</w:p>`
const table = (...rows: string[][]) => `<w:tbl>${rows.map((cells) => `<w:tr>${cells.map((cell) => `<w:tc>${cell}</w:tc>`).join('')}</w:tr>`).join('')}</w:tbl>`
const style = (id: string, base: string, properties = '') => `<w:style w:type="paragraph" w:styleId="${id}"><w:name w:val="${id}"/><w:basedOn w:val="${base}"/><w:pPr>${properties}</w:pPr></w:style>`
const styles = `<w:styles ${namespace}>${style('House', 'Heading2')}${style('Contents', 'House', '<w:outlineLvl w:val="9"/>')}${style('Loop', 'Loop')}</w:styles>`

async function imported(body: string, more: Record<string, string> = {}) {
  const workspace = new Workspace()
  const word = await zipOf({ 'word/styles.xml': styles, 'word/document.xml': `<w:document ${namespace}><w:body>${body}</w:body></w:document>`, ...more })
  return { report: (await workspace.imports({ 'a.docx': word })).report, body: workspace.notes[0]!.body }
}

it('styles and outline levels make headings', async () => {
  const lines = [...['House', 'Contents', 'Loop'].map((id) => line(id, `<w:pStyle w:val="${id}"/>`)), line('Own', '<w:outlineLvl w:val="2"/>')]
  expect(await imported(lines.join(''))).toEqual({ report: [], body: '## House\n\nContents\n\nLoop\n\n### Own' })
})

it('a table keeps its shape around another one', async () => {
  const inner = table([line('x'), line('y')], [line('z'), line('w')])
  expect(await imported(table([line('a'), line('b')], [line('c'), inner]))).toEqual({ report: [], body: '| a | b |\n| --- | --- |\n| c | x · y<br>z · w |' })
})

const page = `<w:r><w:fldChar w:fldCharType="begin"/></w:r><w:r><w:instrText> PAGE \\* roman</w:instrText></w:r>${run('iv')}<w:r><w:fldChar w:fldCharType="end"/></w:r>`

it.each([
  [run('Seite ') + page, []],
  [page + run(' | P a g e'), []],
  [run('House rules') + page, []],
  [run('Only for staff') + page, ['a.docx: partly footer Only for staff']],
])('the footer %s', async (footer, report) => {
  expect((await imported(line('House rules'), { 'word/footer1.xml': `<w:ftr><w:p>${footer}</w:p></w:ftr>` })).report).toEqual(report)
})

it('a comment becomes a thread, and leaves nothing in the text', async () => {
  const workspace = new Workspace()
  const text = `<w:p>${run('Offer')}<w:r><w:commentReference w:id="0"/></w:r></w:p>`
  const comment = `<w:comment w:id="0" w:author="Ann" w:initials="A">${line('Too low')}</w:comment>`
  const word = await zipOf({
    'word/document.xml': `<w:document ${namespace}><w:body>${text}</w:body></w:document>`,
    'word/comments.xml': `<w:comments ${namespace}>${comment}</w:comments>`,
  })
  expect((await workspace.imports({ 'a.docx': word })).report).toEqual([])
  expect(workspace.notes).toMatchObject([{ body: 'Offer', extras: { threads: [{ comments: ['Too low'] }] } }])
})
