import './dom'
import { expect, it, vi } from 'vitest'
import { markdownOf } from '@/lib/paste/convert'

// Only a hanging test takes this long.
vi.setConfig({ testTimeout: 120_000 })

const files = import.meta.glob<string>('../lib/paste/testdata/*', { query: '?raw', import: 'default', eager: true })

it.each(Object.keys(files).filter((name) => name.endsWith('.html')))('reads %s as a browser does', (name) => {
  expect(`${markdownOf(files[name]!)}\n`).toBe(files[name.replace('.html', '.md')])
})
