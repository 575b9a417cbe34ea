import { afterAll, vi } from 'vitest'

// The app loads parts lazily, such as KaTeX. They must not arrive after the file's document is gone.
afterAll(() => vi.dynamicImportSettled())
