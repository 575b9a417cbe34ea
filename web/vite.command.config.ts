import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vite'

const source = (path: string) => fileURLToPath(new URL(`./src/${path}`, import.meta.url))

// The importer as one script, which `noteworks import` runs without a browser.
export default defineConfig({
  publicDir: false,
  define: { 'import.meta.url': '""', 'process.env.NODE_ENV': '"production"' },
  resolve: {
    alias: [
      { find: /^@\/i18n$/, replacement: source('command/i18n.ts') },
      { find: /^js-md5$/, replacement: source('command/md5.ts') },
      { find: /^.*\/read\/base64$/, replacement: source('command/base64.ts') },
      { find: /^\.\/unpack$/, replacement: source('command/unpack.ts') },
      { find: /^\.\/languages$/, replacement: source('command/languages.ts') },
      { find: /^\.\.\/toMarkdown$/, replacement: source('command/convert.ts') },
      { find: /^linkedom\/worker$/, replacement: 'linkedom' },
      { find: /^css-select$/, replacement: source('command/select.ts') },
      // Nothing reads style sheets or draws.
      { find: /^cssomnom\/parse$/, replacement: source('command/nothing.ts') },
      { find: /^.*canvas\.cjs$/, replacement: source('command/nothing.ts') },
      { find: /^@\//, replacement: source('') },
    ],
  },
  build: {
    // The engine loses answers of asynchronous generators that are asked several times at once.
    target: 'es2017',
    emptyOutDir: false,
    lib: { entry: source('command/main.ts'), formats: ['iife'], name: 'importer', fileName: () => 'import.js' },
  },
})
