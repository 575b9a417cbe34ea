// @vitest-environment jsdom
import { expect, it, vi } from 'vitest'
import { linkHeadings, nameIn, showPlace } from './anchors'
import { namesOf, outlineOf } from './headings'
import { renderMarkdown } from './render'

it.each([
  ['# What is new?', ['what-is-new']],
  ['# Schluß und Ende', ['schluß-und-ende']],
  ['# 中文', ['中文']],
  ['# a_b & **c** `d-e`', ['a_b--c-d-e']],
  ['# Notes\n## Notes\n# notes', ['notes', 'notes-1', 'notes-2']],
  ['#\n# a', ['a']],
  ['# a\n# a\n# a-1', ['a', 'a-1', 'a-1-1']],
])('names the headings of %j as GitHub does', (source, names) => {
  expect(namesOf(outlineOf(source))).toEqual(names)
})

it('gives each heading a link, which leads to the same tab', () => {
  const source = '# Schluß\n\n#\n\n## 中 文\n\n[x](#%E4%B8%AD) [y](https://y.example)'
  const page = document.createElement('div')
  page.append(renderMarkdown(source))
  linkHeadings(page, source, 'Link')
  linkHeadings(page, source, 'Link')
  expect([...page.querySelectorAll<HTMLAnchorElement>('.anchor')].map(({ hash }) => nameIn(hash))).toEqual(['schluß', '中-文'])
  expect([...page.querySelectorAll<HTMLAnchorElement>('p a')].map(({ target }) => target)).toEqual(['', '_blank'])
  expect(nameIn('#%E4%B')).toBe('')
})

it.each(['# 🎉\n# ?\n# ⚙️', '# Step 1\n# Step\n# Step', '# Ref 1\n# Fn 2', '# ΟΔΟΣ\n# İ'])(
  'the link of each heading in %j leads to it',
  (source) => {
    const page = renderMarkdown(source)
    linkHeadings(page, source, 'Link')
    for (const heading of page.children) {
      heading.scrollIntoView = vi.fn()
      showPlace(page, heading.querySelector('a')!.hash)
      expect(heading.scrollIntoView, heading.textContent).toHaveBeenCalled()
    }
  },
)
