import { defineConfig } from 'vitest/config'

// One file at a time: each starts browsers that need a processor core.
export default defineConfig({
  test: {
    include: [`e2e/**/*.${process.env.KIND ?? 'test'}.ts`],
    globalSetup: ['e2e/stack.ts'],
    fileParallelism: false,
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
})
