// @vitest-environment jsdom
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { size } from '@/testing/size'
import { address, line } from '@/testing/strings'
import cases from '../../../../services/api/markdown/testdata/escape.json'
import { linkTo } from './links'
import { oneLine } from './plain'
import { markdown } from './render'
import { markdownOfText, markdownTable } from './text'

function shown(source: string) {
  const page = Object.assign(document.createElement('div'), { innerHTML: markdown.render(source) })
  return {
    text: page.textContent.trim(),
    addresses: [...page.querySelectorAll('a')].map((link) => decodeURI(link.getAttribute('href')!)),
    formats: [...page.querySelectorAll(':not(p, br, a, table, thead, tr, th)')].map(({ localName }) => localName),
  }
}

it.each(cases)('writes $text as the services do', ({ text, markdown, inLink, addresses = [] }) => {
  expect([markdownOfText(text), markdownOfText(text, 'link')]).toEqual([markdown, inLink])
  expect(shown(markdown)).toEqual({ text, addresses, formats: [] })
})

const runs = { numRuns: size(500, 10_000), seed: 1 }

it('shows any text as it is, in paragraphs, a cell, a link and a line of a list', { timeout: 600_000 }, () => {
  const property = fc.property(line, line, (text, next) => {
    const lines = `${text}\n${next}`
    const cell = markdownTable([[markdownOfText(text, 'line')]])
    const link = linkTo(text, '/a')
    expect(shown(markdownOfText(lines)), markdownOfText(lines)).toMatchObject({ text: lines, formats: [] })
    expect(shown(cell), cell).toMatchObject({ text, formats: [] })
    expect(shown(markdownTable([[link]])), link).toEqual({ text, addresses: ['/a'], formats: [] })
    expect(oneLine(markdownOfText(text), false), markdownOfText(text)).toBe(text)
  })
  return fc.assert(property, runs)
})

it('links all of an address', { timeout: 600_000 }, () => {
  const property = fc.property(address, (text) => {
    for (const source of [markdownOfText(text), markdownTable([[markdownOfText(text, 'line')]])]) {
      expect(shown(source).addresses, source).toEqual([decodeURI(text)])
    }
  })
  return fc.assert(property, runs)
})
