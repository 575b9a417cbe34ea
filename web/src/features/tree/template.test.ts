import { expect, it } from 'vitest'
import { filledIn, isTemplate, marked } from './template'

it('fills in the date and the name, which stays text, and is no template itself', () => {
  const template = { title: 'Minutes, {{date}}', body: 'By {{ Name }} on {{date}}. {{other}}', tags: ['Template', 'team'] }
  expect(filledIn(template, { date: '4 March 2027', name: '*Ann* $&' })).toEqual({
    title: 'Minutes, 4 March 2027',
    body: 'By \\*Ann\\* \\$\\& on 4 March 2027. {{other}}',
    tags: ['team'],
  })
  expect([isTemplate(template.tags), isTemplate(['templates']), marked(template.tags, true)]).toEqual([true, false, ['team', 'template']])
})
