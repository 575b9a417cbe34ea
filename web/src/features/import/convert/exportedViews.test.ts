// @vitest-environment jsdom
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { Workspace } from '../testdata/workspace'

const read = (name: string) => readFileSync(`../services/note/internal/export/testdata/${name}.txt`, 'utf8')
const exported = (title: string, text: string) =>
  `---\nid: ${crypto.randomUUID()}\ntitle: "${title}"\ncreated: 2021-03-04\nupdated: 2021-03-04\n---\n\n${text}`

it('gives an exported view its folder filter, its names and its links back', async () => {
  const workspace = new Workspace()
  const { report } = await workspace.imports({
    'Roadmap.md': exported('Roadmap', read('view-exported')),
    'Our team.md': exported('Our team', 'Text'),
  })
  const { body } = workspace.notes.find(({ title }) => title === 'Roadmap')!
  const linked = read('view').replace(/\/n\/[0-]+1/g, 'note:Our team')
  expect(body).toBe(linked.replace(/\/n\/[0-]+2/, 'note:undefined')) // the workspace does not have that note
  expect(report).toEqual([])
})
