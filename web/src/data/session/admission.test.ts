import { expect, it } from 'vitest'
import { originForOthers } from './admission'

it.each([
  ['http://localhost:8080', 'https://example.org/notes', 'https://example.org'],
  ['http://127.0.0.1:8080', 'http://192.0.2.5:8080', 'http://192.0.2.5:8080'],
  ['http://localhost:8080', undefined, 'http://localhost:8080'],
  ['http://office:8080', 'http://192.0.2.5:8080', 'http://office:8080'],
])('makes links on a page at %s with the public address %s for %s', (page, publicUrl, want) => {
  expect(originForOthers(new URL(page), publicUrl)).toBe(want)
})
