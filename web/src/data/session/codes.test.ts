import { describe, expect, it } from 'vitest'
import { codeIn, codeLink } from './codes'

describe('a link with a code', () => {
  it('carries it where no server sees it', () => {
    const link = new URL(codeLink('invitation', 'a-b_c~1', 'https://team.example'))
    expect(link.pathname + link.search).toBe('/sign-up')
    expect(codeIn(link.hash, 'invitation')).toBe('a-b_c~1')
    expect(codeIn(new URL(codeLink('reset', 'id.x', 'https://team.example')).hash, 'reset')).toBe('id.x')
  })

  it('is not taken for one without a code, or for another thing', () => {
    for (const hash of ['', '#', '#invitation', '#invitation=', '#note', '#code=x', '#reset=x']) expect(codeIn(hash, 'invitation'), hash).toBe('')
  })
})
