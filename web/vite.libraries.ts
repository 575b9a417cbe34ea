// PDF.js and Excalidraw, which few visits need: their files, and what Excalidraw must do without.
import { globSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { Plugin } from 'vite'
import { languages } from './src/features/excalidraw/languages.ts'

/** The service worker never keeps what is in this folder. */
export const onDemand = 'assets/libraries'

const pathOf = (relative: string) => fileURLToPath(new URL(relative, import.meta.url))

/** Browsers keep all assets for a year, so the folder has the version. */
function filesOf(name: string, library: string, below: string, patterns: string[]) {
  const { version } = JSON.parse(readFileSync(pathOf(`node_modules/${library}/package.json`), 'utf8'))
  return { folder: `${onDemand}/${name}-${version}`, from: pathOf(`node_modules/${library}/${below}`), patterns }
}

const pdf = filesOf('pdf', 'pdfjs-dist', '', ['cmaps/*', 'standard_fonts/*', 'wasm/*_nowasm_fallback.js'])
// Xiaolai has 13 MB, so the system's fonts draw Chinese, Japanese and Korean.
const excalidraw = filesOf('excalidraw', '@excalidraw/excalidraw', 'dist/prod', ['fonts/!(Xiaolai)/*'])

const own = (name: string) => pathOf(`src/features/excalidraw/${name}.ts`)

/** Modules that Excalidraw imports, and what it gets instead. */
const standIns: [RegExp, string][] = [
  [/^\.\/subset-(?:shared|worker)\.chunk\.js$/, own('wholeFonts')],
  [/^@excalidraw\/mermaid-to-excalidraw$/, own('unused')],
  [new RegExp(`^\\./locales/(?!(?:en|${Object.values(languages).join('|')})-).*\\.js$`), own('unused')],
]

const packages = '@excalidraw pdfjs-dist browser-fs-access canvas-roundrect-polyfill image-blob-reduce pica'.split(' ')

export const isOfLibrary = (id: string): boolean =>
  standIns.some(([, standIn]) => standIn === id) || packages.some((name) => id.includes(`/node_modules/${name}/`))

const ownFonts = `new URL(/* @vite-ignore */ '../../${excalidraw.folder}/', import.meta.url).href`

/** What the content security policy refuses. Excalidraw's own setting for fonts only adds a place. */
const replacements: [RegExp, string][] = [
  [/`https:\/\/esm\.sh\/.*?\/dist\/prod\/`/, ownFonts],
  [/\.setAttribute\("style","white-space: pre;"\)/, '.style.setProperty("white-space","pre")'],
]

export const libraries: Plugin = {
  name: 'libraries',
  enforce: 'pre',
  config: () => ({ define: { 'import.meta.env.VITE_PDF_FILES': JSON.stringify(pdf.folder) } }),
  resolveId: {
    filter: { id: /^(?:@excalidraw\/|\.\/subset-|\.\/locales\/)/ },
    handler: (id, importer) =>
      importer?.includes('/@excalidraw/') ? standIns.find(([name]) => name.test(id))?.[1] : null,
  },
  transform: {
    filter: { id: /@excalidraw\/excalidraw\/dist\/prod\//, code: 'https://esm.sh/' },
    handler(code) {
      for (const [refused, allowed] of replacements) {
        if (!refused.test(code)) this.error(`Excalidraw no longer has ${refused}`)
        code = code.replace(refused, allowed)
      }
      return { code, map: null }
    },
  },
  generateBundle() {
    for (const { folder, from, patterns } of [pdf, excalidraw]) {
      for (const name of globSync(patterns, { cwd: from })) {
        this.emitFile({ type: 'asset', fileName: `${folder}/${name}`, source: readFileSync(`${from}/${name}`) })
      }
    }
  },
}
