// @vitest-environment jsdom
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { handleKey } from './inputMethod'

it.each([
  ['an ordinary Enter acts', { keyCode: 13 }, true],
  ['the Enter that confirms a word in Chromium does not', { keyCode: 229, isComposing: true }, false],
  ['nor does the one of Safari, which comes after the composition', { keyCode: 229 }, false],
])('%s', (_, init, acts) => {
  const [event, action] = [new KeyboardEvent('keydown', { key: 'Enter', cancelable: true, ...init }), vi.fn()]
  handleKey(event, action)
  expect([action.mock.calls.length > 0, event.defaultPrevented]).toEqual([acts, acts])
})

it('no field decides that by itself', () => {
  const source = join(import.meta.dirname, '..')
  const decides = /(?<!as InputEvent\))\.isComposing|@keydown\.(?:enter|esc)[.\w]*\.prevent[.\w]*="/
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(vue|ts)$/.test(name) && !/\.test\.ts$|inputMethod/.test(name))
    .filter((name) => decides.test(readFileSync(join(source, name), 'utf8')))
  expect(files).toEqual([])
})
