// @vitest-environment jsdom
import { expect, it, vi } from 'vitest'
import { wordBytesOf } from '../../../export/word/testing'
import { Workspace } from '../../testdata/workspace'

// Its version for Node.js takes no ArrayBuffer.
vi.mock('mammoth', () => vi.importActual('mammoth/mammoth.browser.js'))

const body = `## Scope

It is **bold**, *slanted*, ~~struck~~, ==marked== and [linked](https://example.org/a).[^1]

1. One
   1. Inner
   2. Second
2. Two

Then:

7. Seven
8. Eight

### Tasks

- [ ] Open
- [x] Done

> שלום 日本語

| Item | Price |
| --- | --- |
| Work | 80 |

[^1]: A footnote.`

it('a note that is exported to Word comes back as it was, below its title', async () => {
  const workspace = new Workspace()
  const { report } = await workspace.imports({ 'Terms.docx': await wordBytesOf({ title: 'Terms', body }) })
  expect(workspace.notes.map((note) => [note.title, note.body])).toEqual([['Terms', `# Terms\n\n${body}`]])
  expect(report).toEqual([])
})

it.each([
  String.raw`See \[the plan](foo.md) here`,
  String.raw`Call a\[i](std::move(x)) here`,
  String.raw`See !\[chart](x.png) here`,
  String.raw`See \<img src=cid:x alt=chart> here`,
])('text that looks like a link or a picture stays text: %s', async (body) => {
  const workspace = new Workspace()
  const { report } = await workspace.imports({ 'Terms.docx': await wordBytesOf({ title: 'Terms', body }) })
  expect(workspace.notes[0]!.body).toBe(`# Terms\n\n${body}`)
  expect(report).toEqual([])
})
