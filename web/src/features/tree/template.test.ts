import { expect, it } from 'vitest'
import type { Note } from '@/api/gen/note'
import { filledIn } from './fill'
import { copiesOf } from './fromTemplate'
import { isTemplate, marked } from './template'

const inWords = (day: string) => (day === '2027-03-04' ? '4 March 2027' : `the day ${day}`)
const fields = (name: string) => ({ day: '2027-03-04', inWords, name, person: '[@Cy](/people/1)' })

it('fills in the date and the name, which stays text, and is no template itself', () => {
  const template = { title: 'Minutes, {{date}}', body: 'By {{ Name }} on {{date}}. {{other}}', tags: ['Template', 'team'] }
  expect(filledIn(template, fields('*Ann* $&'))).toEqual({
    title: 'Minutes, 4 March 2027',
    body: 'By \\*Ann\\* \\$& on 4 March 2027. {{other}}',
    tags: ['team'],
  })
  expect([isTemplate(template.tags), isTemplate(['templates']), marked(template.tags, true)]).toEqual([true, false, ['team', 'template']])
})

it('fills in the date of a task so that it is one', () => {
  const template = { title: '', body: '- [ ] a 📅 {{date}}\n- [ ] {{date}} [due:: {{ Date }}]', tags: [] }
  expect(filledIn(template, fields('')).body).toBe(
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
  const [top, below] = await copiesOf(api, kit, fields('Ann'))
  expect(top).toMatchObject({ body: `[a](/n/${below!.id}#b) [c](/n/${other}) \`/n/${plan}\``, tags: [], templateId: kit, restricted: false })
  expect(below).toMatchObject({ title: 'Plan of Ann', body: `[up](/n/${top!.id})`, parentId: top!.id, templateId: plan, restricted: true })
})

it.each([
  ['Cy R&D', 'For Cy R&D'],
  ['"Cy": $&', '"For \\"Cy\\": $&"'],
])('fills in properties with a date, the person and the name %s', (name, yaml) => {
  const body = '---\nDay: "{{date}}"\nDue: {{date}}\nBy: For {{name}}\nWith: [{{name}}]\n---\n{{date}}'
  expect(filledIn({ title: '', body, tags: [] }, fields(name)).body).toBe(
    `---\nDay: 2027-03-04\nDue: 2027-03-04\nBy: ${yaml}\nWith: ["[@Cy](/people/1)"]\n---\n4 March 2027`,
  )
})

it('lets a view filter by links to the copies', async () => {
  const view = (id: string) => `~~~base\nfilters: Project == "[Kit](/n/${id})"\n~~~`
  const id: string = crypto.randomUUID()
  const kit = { id, title: 'Kit', body: view(id), tags: ['template'] } as Note
  const api = { read: async () => kit, list: async () => ({ items: [], nextCursor: null }) }
  const [copy] = await copiesOf(api, id, fields(''))
  expect(copy!.body).toBe(view(copy!.id))
})

it('counts days, weeks and months from today', () => {
  const body = '---\nDue: {{date+7d}}\n---\n- [ ] {{ date - 1W }} 📅 {{date+10m}} {{date+7}}'
  expect(filledIn({ title: '{{date+1d}}', body, tags: [] }, fields(''))).toMatchObject({
    title: 'the day 2027-03-05',
    body: '---\nDue: 2027-03-11\n---\n- [ ] the day 2027-02-25 📅 2028-01-04 {{date+7}}',
  })
})
