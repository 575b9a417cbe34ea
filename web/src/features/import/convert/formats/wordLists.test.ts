// @vitest-environment jsdom
import { expect, it, vi } from 'vitest'
import { Workspace } from '../../testdata/workspace'
import { zipOf } from '../../testdata/zip'

// Its version for Node.js takes no ArrayBuffer.
vi.mock('mammoth', () => vi.importActual('mammoth/mammoth.browser.js'))

const namespace = 'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"'
const level = (at: number, format: string, text: string, more = '') => `<w:lvl w:ilvl="${at}">${more}<w:numFmt w:val="${format}"/><w:lvlText w:val="${text}"/></w:lvl>`
const numbering = `<w:numbering ${namespace}>
  <w:abstractNum w:abstractNumId="0">${level(0, 'upperRoman', '%1.', '<w:start w:val="4"/><w:pStyle w:val="Heading1"/>')}${level(1, 'lowerLetter', '%1.%2)', '<w:pStyle w:val="Heading2"/>')}</w:abstractNum>
  <w:abstractNum w:abstractNumId="1">${level(0, 'decimal', '%1.')}${level(1, 'decimal', '%2.')}</w:abstractNum>
  <w:abstractNum w:abstractNumId="2">${level(0, 'bullet', '☐')}</w:abstractNum>
  <w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num><w:num w:numId="2"><w:abstractNumId w:val="1"/></w:num>
  <w:num w:numId="3"><w:abstractNumId w:val="1"/><w:lvlOverride w:ilvl="0"><w:startOverride w:val="7"/></w:lvlOverride></w:num>
  <w:num w:numId="4"><w:abstractNumId w:val="2"/></w:num></w:numbering>`
const line = (text: string, properties = '') => `<w:p><w:pPr>${properties}</w:pPr><w:r><w:t>${text}</w:t></w:r></w:p>`
const heading = (at: number, text: string) => line(text, `<w:pStyle w:val="Heading${at}"/>`)
const listed = (id: number, at = 0) => `<w:numPr><w:ilvl w:val="${at}"/><w:numId w:val="${id}"/></w:numPr>`

it.each([
  ['headings keep their numbers', [heading(1, 'Rent'), heading(2, 'Due'), heading(2, 'Late'), heading(1, 'End'), heading(2, 'Keys')], '# IV. Rent\n\n## IV.a) Due\n\n## IV.b) Late\n\n# V. End\n\n## V.a) Keys'],
  ['a list goes on behind a paragraph', [line('a', listed(2)), line('b', listed(2, 1)), line('c', listed(2)), line('Text'), line('d', listed(2))], '1. a\n   1. b\n2. c\n\nText\n\n3. d'],
  ['a list begins at its own number', [line('a', listed(3)), line('b', listed(3))], '7. a\n8. b'],
  ['a list begins again', [line('a', listed(2)), line('b', listed(3)), line('c', listed(3))], /^1\. a\n+7[.)] b\n8[.)] c$/],
  ['an earlier number does not count', [line('a', `<w:pPrChange w:id="1"><w:pPr>${listed(2)}</w:pPr></w:pPrChange>`), line('b', listed(2))], 'a\n\n1. b'],
  ['a box is a task', [line('a', listed(4))], '- [ ] a'],
])('%s', async (_, lines, body) => {
  const workspace = new Workspace()
  const word = await zipOf({ 'word/numbering.xml': numbering, 'word/document.xml': `<w:document ${namespace}><w:body>${lines.join('')}</w:body></w:document>` })
  expect((await workspace.imports({ 'a.docx': word })).report).toEqual([])
  expect(workspace.notes[0]!.body).toEqual(typeof body === 'string' ? body : expect.stringMatching(body))
}, 60_000)
