import { describe, expect, it } from 'vitest'
import { mentionAddress } from '@/lib/markdown/links'
import { matching, wantedName, withLinks, withNames } from './mentions'

const ann = { id: '0190a5b4-0000-7000-8000-000000000001', name: 'Ann Lee' }
const bob = { id: '0190a5b4-0000-7000-8000-000000000002', name: 'Bob [ops]' }

describe('mentions', () => {
  it('are links in Markdown, and names in a text field', () => {
    const known = new Map([ann, bob].map((one) => [one.name, mentionAddress(one)])).set('Design', mentionAddress({ id: 'everybody', group: true }))
    const text = '@Design: Hi @Ann Lee, ask @Bob [ops]! Not @Ann Leeds, a@b.example or @nobody.'
    const markdown = withLinks(text, known)
    expect(markdown).toBe(
      `[@Design](/groups/everybody): Hi [@Ann Lee](/people/${ann.id}), ask [@Bob \\[ops\\]](/people/${bob.id})! Not @Ann Leeds, a@b.example or @nobody.`,
    )
    const learned = new Map<string, string>()
    expect(withNames(markdown, learned)).toBe(text)
    expect(learned).toEqual(known)
    expect(withLinks('@Ann Lee', new Map())).toBe('@Ann Lee')
  })

  it('are offered after an @ that begins a word', () => {
    expect(['Hi @', 'Hi @an', '(@Ann L', 'a@b', 'Hi @Ann Lee is', 'Hi'].map(wantedName)).toEqual(['', 'an', 'Ann L', undefined, undefined, undefined])
    expect(matching([ann, bob], 'le')).toEqual([ann])
    expect(matching([ann, bob], '')).toEqual([ann, bob])
    expect(matching([ann, bob], 'nn')).toEqual([])
  })
})
