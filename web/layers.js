import { dirname, relative, resolve, sep } from 'node:path'
import { fileURLToPath } from 'node:url'

/** The folders of src/features, from the top down. A folder imports only from the lines below its own. */
const layers = [
  ['shell', 'public-page'],
  ['note-list'],
  ['note-page', 'search', 'settings', 'audit'],
  ['editor', 'inbox'],
  ['comments', 'history', 'members', 'import', 'tags'],
  ['tree'],
  ['sharing'],
  ['actions'],
  ['live', 'export'],
  ['saving', 'reader'],
  ['cache', 'files'],
  ['session', 'people', 'layout'],
  ['runtime'],
  ['offline', 'paste'],
  ['markdown'],
  ['merging'],
]
/** The folders of src that all features may use. They import no feature. */
const ground = ['ui', 'i18n', 'api']

const src = fileURLToPath(new URL('src', import.meta.url))

/** The folder of a file and its depth, which is -1 for a feature that no layer has. */
function placeOf(path) {
  const [top, feature] = relative(src, path).split(sep)
  if (top === 'features') return { name: feature, depth: layers.findIndex((layer) => layer.includes(feature)) }
  if (ground.includes(top)) return { name: ground.join(', '), depth: layers.length }
}

/** An ESLint rule: imports lead downwards, also those of types and those that load later. */
export const downwards = {
  create(context) {
    const own = placeOf(context.filename)
    if (!own) return {}
    if (own.depth < 0) return { Program: (node) => context.report({ node, message: `Add "${own.name}" to a layer in layers.js.` }) }
    function check({ source }) {
      const path = source?.value
      if (typeof path !== 'string' || !/^(?:@\/|\.)/.test(path)) return
      const other = placeOf(path.startsWith('@/') ? resolve(src, path.slice(2)) : resolve(dirname(context.filename), path))
      if (!other || other.name === own.name || other.depth > own.depth) return
      context.report({ node: source, message: `"${own.name}" may not import "${other.name}", which is not below it in layers.js.` })
    }
    return { ImportDeclaration: check, ImportExpression: check, ExportAllDeclaration: check, ExportNamedDeclaration: check }
  },
}
