// Fails when a first visit loads more JavaScript than its budget allows: of the app, or of the page
// for public links. Counted are the entries and their static imports. In the app, these are also the
// pages behind sign-in; the editor and the Markdown renderer load later, when a note is opened.
import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'

const dist = new URL('../dist/', import.meta.url)
const manifest = JSON.parse(readFileSync(new URL('.vite/manifest.json', dist), 'utf8'))

function filesOf(name, seen = new Set()) {
  const chunk = manifest[name]
  if (!chunk) throw new Error(`no chunk for ${name}`)
  if (seen.has(chunk.file)) return seen
  seen.add(chunk.file)
  for (const imported of chunk.imports ?? []) filesOf(imported, seen)
  return seen
}

function check(what, budget, entries) {
  const files = new Set(entries.flatMap((name) => [...filesOf(name)]))
  const sizes = [...files].map((file) => [file, gzipSync(readFileSync(new URL(file, dist))).length])
  const total = sizes.reduce((sum, [, size]) => sum + size, 0)
  console.log(`${String(total).padStart(8)}  ${what}, gzip (budget ${budget})`)
  if (total > budget) {
    for (const [file, size] of sizes.sort((a, b) => b[1] - a[1])) console.log(`${String(size).padStart(8)}  ${file}`)
    console.error(`${what} is ${total - budget} bytes over its budget`)
    process.exitCode = 1
  }
  return files
}

// These have no entry of their own while vite.chunks.ts puts them into a chunk that index.html loads.
const pages = ['src/pages/shell/AppShell.vue', 'src/pages/note-list/NotesPage.vue'].filter((name) => manifest[name])
const first = check('first load', 220_000, ['index.html', ...pages])
if ([...first].some((file) => /codemirror|markdown|editor/i.test(file))) {
  throw new Error('the editor is in the first load')
}
check('public link', 70_000, ['link.html'])
check('site', 70_000, ['site.html'])

const ofLinks = new Set(['link.html', 'site.html'])
for (const key of ofLinks) {
  const { file, imports = [], dynamicImports = [] } = manifest[key]
  if (file.startsWith('assets/app-')) {
    throw new Error('a part of the page for public links loads the app: see vite.chunks.ts')
  }
  for (const imported of [...imports, ...dynamicImports]) ofLinks.add(imported)
}

const kept = readFileSync(new URL('sw.js', dist), 'utf8')
const libraries = Object.keys(manifest).filter((name) => /pdfjs|@excalidraw|viewer\/pages|excalidraw\/board/.test(name))
if (!libraries.length || libraries.some((name) => kept.includes(manifest[name].file))) {
  throw new Error('the service worker keeps PDF.js or Excalidraw: see vite.libraries.ts')
}
