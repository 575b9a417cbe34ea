import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { fileURLToPath } from 'node:url'

/** The layers from the top down, each with its folders in src. */
const layers = [
  { name: 'pages', folders: ['pages'] }, // what a route shows, and the frame around it
  { name: 'features', folders: ['features'] }, // parts that pages are made of
  { name: 'data', folders: ['data'] }, // what the app knows, and how it stays current and is saved
  { name: 'libraries', folders: ['lib', 'ui', 'i18n', 'api'] }, // code that knows nothing of the app's state
]

/** The folders of the editor from the top down. Its loose files are above them. */
const editorParts = [
  ...['bars', 'typing', 'find', 'clipboard', 'drawing', 'move', 'menus', 'table', 'format', 'lists'],
  ...['collaboration', 'history', 'scrolling', 'repair', 'marks'],
]

const src = fileURLToPath(new URL('src', import.meta.url))

/** The layer of a file and its module, such as `features/editor`. Undefined for the files that start the app. */
function placeOf(path) {
  const [top, name, part] = relative(src, path).split(sep)
  const depth = layers.findIndex(({ folders }) => folders.includes(top))
  if (depth >= 0) return { depth, part, module: top === layers[depth].folders[0] ? `${top}/${name}` : 'ui, i18n, api' }
}

function placeOfImport(file, path) {
  if (typeof path !== 'string' || !/^(?:@\/|\.)/.test(path)) return undefined
  return placeOf(path.startsWith('@/') ? resolve(src, path.slice(2)) : resolve(dirname(file), path))
}

/** For each module, the modules that it imports. */
function readImports() {
  const imports = new Map()
  for (const name of readdirSync(src, { recursive: true })) {
    const file = join(src, name)
    const own = /\.(?:ts|vue)$/.test(name) && placeOf(file)
    if (!own) continue
    if (!imports.has(own.module)) imports.set(own.module, new Set())
    for (const [, path] of readFileSync(file, 'utf8').matchAll(/(?:from |import[ (])'([^']+)'/g)) imports.get(own.module).add(placeOfImport(file, path)?.module)
  }
  return imports
}

const imports = readImports()

function reaches(from, to) {
  const found = new Set([from])
  for (const module of found) for (const next of imports.get(module) ?? []) found.add(next)
  return found.has(to)
}

function leadsUpInEditor(own, other) {
  const isInEditor = own.module === 'features/editor' && other?.module === own.module
  return isInEditor && editorParts.indexOf(other.part) < editorParts.indexOf(own.part)
}

/**
 * An ESLint rule: no import leads to a higher layer, and the modules of a layer form no cycle. That includes
 * imports of types and those that load later.
 */
export const downwards = {
  create(context) {
    const own = placeOf(context.filename)
    if (!own) return {}
    function check({ source }) {
      const other = placeOfImport(context.filename, source?.value)
      if (leadsUpInEditor(own, other) && !context.filename.endsWith('.test.ts')) {
        context.report({ node: source, message: `"${own.part}" may not import "${other.part}", which is above it.` })
      }
      if (!other || other.module === own.module || other.depth > own.depth) return
      if (other.depth < own.depth) context.report({ node: source, message: `The layer "${layers[own.depth].name}" may not import "${layers[other.depth].name}", which is above it.` })
      else if (reaches(other.module, own.module)) context.report({ node: source, message: `"${own.module}" and "${other.module}" import each other.` })
    }
    return { ImportDeclaration: check, ImportExpression: check, ExportAllDeclaration: check, ExportNamedDeclaration: check }
  },
}
