import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import tailwindcss from '@tailwindcss/vite'
import vue from '@vitejs/plugin-vue'
import { VitePWA } from 'vite-plugin-pwa'
import { defineConfig } from 'vitest/config'
import { assetFileNames, chunkFileNames, groups, markdownWithoutHtml } from './vite.chunks.ts'
import { libraries, onDemand } from './vite.libraries.ts'

const backend = process.env.BASE_URL ?? 'http://localhost:8080'

const source = (path: string) => fileURLToPath(new URL(`./src${path}`, import.meta.url))

// These tests need Node's own streams and errors, so each file gets a process.
const nodeTests = ['src/api/*.test.ts', 'src/features/import/**/*.test.ts']

export default defineConfig({
  // Files find each other wherever the gateway serves them, see src/api/base.ts.
  base: './',
  plugins: [
    vue(),
    markdownWithoutHtml,
    libraries,
    tailwindcss(),
    VitePWA({
      strategies: 'injectManifest',
      srcDir: 'src/worker',
      filename: 'sw.ts',
      injectRegister: false,
      injectManifest: {
        globPatterns: ['assets/**/*.{js,css,woff2}'],
        globIgnores: [`${onDemand}/**`],
        rollupFormat: 'iife',
      },
      manifest: false, // a file in public, for the app alone
    }),
  ],
  resolve: {
    alias: [
      { find: '@', replacement: source('') },
      { find: /^entities$/, replacement: source('/lib/markdown/entities.ts') },
    ],
  },
  build: {
    target: 'es2022',
    manifest: true,
    // All browsers of this target know it.
    modulePreload: { polyfill: false },
    // The app, and the pages for public links and sites.
    rolldownOptions: {
      input: ['index.html', 'link.html', 'site.html'],
      output: {
        codeSplitting: { groups },
        chunkFileNames,
        assetFileNames,
      },
    },
    // The content security policy allows data: URLs only for images.
    assetsInlineLimit: 0,
    // One style sheet: if a late component's style sheet fails to load, Vite does not retry it and
    // shows the component without styles.
    cssCodeSplit: false,
    // In kB, for Excalidraw. scripts/check-size.mjs checks the size of the first page.
    chunkSizeWarningLimit: 1_200,
  },
  worker: {
    format: 'es',
    plugins: () => [markdownWithoutHtml],
    rolldownOptions: { output: { entryFileNames: 'assets/code/[name]-[hash].js', chunkFileNames: 'assets/code/[name]-[hash].js' } },
  },
  define: {
    'import.meta.env.VITE_VERSION': JSON.stringify(readFileSync(source('/../../VERSION'), 'utf8').trim()),
    __VUE_OPTIONS_API__: false,
    __VUE_PROD_DEVTOOLS__: false,
  },
  server: { proxy: { '/api': { target: backend, ws: true, changeOrigin: false }, '/p/': backend, '/s/': backend } },
  test: {
    environment: 'node',
    setupFiles: ['src/testing/setup.ts'],
    testTimeout: 60_000, // only a bug reaches it, also on a busy machine
    projects: [
      // A worker loads jsdom once, and gives each file a new context.
      { extends: true, test: { name: 'app', pool: 'vmForks', include: ['src/**/*.test.ts'], exclude: nodeTests } },
      { extends: true, test: { name: 'node', include: nodeTests } },
    ],
    maxWorkers: '100%', // the default leaves one core idle, which is half of a small machine
  },
})
