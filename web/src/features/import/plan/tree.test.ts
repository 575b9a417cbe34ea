// @vitest-environment jsdom
import { expect, it } from 'vitest'
import * as programs from '../testdata/programs'
import { Workspace } from '../testdata/workspace'
import { type Files, zipOf } from '../testdata/zip'

const empty = (...paths: string[]) => Object.fromEntries(paths.map((path) => [path, '']))
const ours = (title: string, position: number) => `---\nid: 01a2a51f-51a3-7396-bec8-ec967633389${position}\ntitle: "${title}"\ncreated: 2019-05-01\nupdated: 2019-05-01\n${position ? `position: ${position}\n` : ''}---\n`
const [a, b, c] = ['a', 'b', 'c'].map((letter) => letter.repeat(32))

it.each<[string, Files, string[]]>([
  ['folders', empty('V/Part 10/a.md', 'V/Part 2/b.md', 'V/Plan/c.md', 'V/Plan.md', 'V/Trip/Trip.md', 'V/Trip/d.md'), ['Part 2', 'Part 2 / b', 'Part 10', 'Part 10 / a', 'Plan', 'Plan / c', 'Trip', 'Trip / d']],
  ['Noteworks', { 'Shared/Top.md': ours('Top', 0), 'Shared/Top/A.md': ours('A', 2), 'Shared/Top/B.md': ours('B', 1) }, ['Top', 'Top / B', 'Top / A']],
  ['Notion', { [`Top ${a}.md`]: `[Z](Top/Z%20${c}.md) [A](Top/A%20${b}.md)`, ...empty(`Top/A ${b}.md`, `Top/Z ${c}.md`) }, ['Top', 'Top / Z', 'Top / A']],
  ['a database of Notion', programs.notionMarkdown, ['Books', 'Books / Read', 'Books / Read / Emma']],
  ['Confluence', programs.confluence, ['Ops', 'Ops / Rules', 'Ops / Deploy']],
  ['Joplin', programs.jex, ['notes', 'notes / Pond', 'notes / Pond / Snails', 'notes / Pond / Newts']],
  ['Evernote', programs.evernote, ['Tasks', 'Tasks / Move']],
  ['Apple Notes', programs.appleNotes, ['Costs', 'Outside', 'Outside / Camp: May']],
])('the tree of %s arrives in its order', async (_, files, tree) => {
  const workspace = new Workspace()
  await workspace.imports({ 'export.zip': await zipOf(files) })
  expect(workspace.tree).toEqual(tree)
})

it('notes come below the chosen one, and later ones into the folders that are there', async () => {
  const workspace = new Workspace()
  await workspace.imports(empty('Wiki.md'))
  const below = workspace.note('Wiki')!.id
  await workspace.imports(empty('V/Work/a.md'), { below })
  expect(await workspace.imports(empty('V/Work/a.md', 'V/Work/b.md'), { below })).toEqual({ made: 1, report: [] })
  expect(workspace.tree).toEqual(['Wiki', 'Wiki / Work', 'Wiki / Work / a', 'Wiki / Work / b'])
})

it('several chosen folders stay apart', async () => {
  const workspace = new Workspace()
  await workspace.imports(empty('A/a.md', 'B/b.md'))
  expect(workspace.tree).toEqual(['A', 'A / a', 'B', 'B / b'])
})

it('a note that is too deep comes as deep as it can', async () => {
  const workspace = new Workspace()
  const path = `V/${'f/'.repeat(32)}a.md`
  expect(await workspace.imports(empty(path))).toEqual({ made: 1, report: [`${path}: partly tooDeep`] })
  expect(workspace.tree.at(-1)).toBe(`${'f / '.repeat(31)}a`)
})
