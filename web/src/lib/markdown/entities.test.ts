// @vitest-environment jsdom
import { decodeHTMLStrict as byTable } from 'entities/decode'
import { expect, it } from 'vitest'
import { timeLimit } from '@/testing/timeLimit'
import { decodeHTMLStrict } from './entities'

it('the browser decodes entities as the package does whose place it takes', () => {
  for (const name of ['amp', 'lt', 'gt', 'quot', 'nbsp', 'Tab', 'NewLine', 'eacute', 'Eacute', 'ngE', 'NotEqualTilde', 'hearts', 'frac12', 'CounterClockwiseContourIntegral', 'nobody']) {
    expect(decodeHTMLStrict(`&${name};`), name).toBe(byTable(`&${name};`))
  }
})

it('a name that only begins like an entity stays text', () => {
  for (const entity of ['&notit;', '&ampere;', '&semi;']) expect(decodeHTMLStrict(entity)).toBe(byTable(entity))
})

it('a text full of made-up names costs little, and does not harm the next text', async () => {
  const begin = performance.now()
  for (let i = 0; i < 200_000; i++) decodeHTMLStrict(`&x${i};`)
  expect(decodeHTMLStrict('&x7;')).toBe('&x7;')
  expect(performance.now() - begin).toBeLessThan(timeLimit(10_000))

  await Promise.resolve()
  expect(decodeHTMLStrict('&copy;')).toBe('©')
})
