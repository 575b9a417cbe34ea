import { expect, it } from 'vitest'
import type { Note } from '@/api/gen/note'
import { copiesOf } from './fromTemplate'
import { filledIn, isTemplate, marked } from './template'

it('fills in the date and the name, which stays text, and is no template itself', () => {
  const template = { title: 'Minutes, {{date}}', body: 'By {{ Name }} on {{date}}. {{other}}', tags: ['Template', 'team'] }
  expect(filledIn(template, { date: '4 March 2027', day: '', name: '*Ann* $&' })).toEqual({
    title: 'Minutes, 4 March 2027',
    body: 'By \\*Ann\\* \\$\\& on 4 March 2027. {{other}}',
    tags: ['team'],
  })
  expect([isTemplate(template.tags), isTemplate(['templates']), marked(template.tags, true)]).toEqual([true, false, ['team', 'template']])
})

it('fills in the date of a task so that it is one', () => {
  const template = { title: '', body: '- [ ] a 📅 {{date}}\n- [ ] {{date}} [due:: {{ Date }}]', tags: [] }
  expect(filledIn(template, { date: '4 March 2027', day: '2027-03-04', name: '' }).body).toBe(
    '- [ ] a 📅 2027-03-04\n- [ ] 4 March 2027 [due:: 2027-03-04]',
  )
})

it('copies the notes below a template, fills them in, and links to the copies', async () => {
  const [kit, plan, other] = [1, 2, 3].map((n) => `0190a5b4-0000-7000-8000-00000000000${n}`) as [string, string, string]
  const all = [
    { id: kit, title: 'Kit', body: `[a](/n/${plan}#b) [c](/n/${other}) \`/n/${plan}\``, tags: ['template'], hasChildren: true, restricted: true },
    { id: plan, parentId: kit, title: 'Plan of {{name}}', body: `[up](/n/${kit})`, tags: [], restricted: true },
  ] as Note[]
  const api = { read: async (id: string) => all.find((note) => note.id === id)!, list: async () => ({ items: [all[1] as never], nextCursor: null }) }
  const [top, below] = await copiesOf(api, kit, { date: '', day: '', name: 'Ann' })
  expect(top).toMatchObject({ body: `[a](/n/${below!.id}#b) [c](/n/${other}) \`/n/${plan}\``, tags: [], templateId: kit, restricted: false })
  expect(below).toMatchObject({ title: 'Plan of Ann', body: `[up](/n/${top!.id})`, parentId: top!.id, templateId: plan, restricted: true })
})
