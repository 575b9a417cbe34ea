import { afterAll, vi } from 'vitest'

// The app loads parts lazily, such as KaTeX. They must not arrive after the file's document is gone.
afterAll(() => vi.dynamicImportSettled())

// By default, waitFor gives up after a second, which a slow machine misses.
const { waitFor } = vi
vi.waitFor = (check, options) =>
  waitFor(check, typeof options === 'number' ? options : { timeout: 50_000, ...options })
