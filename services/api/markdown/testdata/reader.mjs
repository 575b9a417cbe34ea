// Runs the web app's renderer. The argument is the app's folder. It first prints the CommonMark examples, and then
// answers each text with its HTML. All are lines of JSON.
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { pathToFileURL } from 'node:url'

const root = process.argv[2]
const require = createRequire(join(root, 'package.json'))
const { runnerImport } = await import(pathToFileURL(require.resolve('vite')).href)
const { module } = await runnerImport(join(root, 'src/lib/markdown/render.ts'), { root, logLevel: 'error' })

console.log(JSON.stringify(require('commonmark-spec').tests.map(({ markdown }) => markdown.replaceAll('→', '\t'))))
for await (const line of createInterface({ input: process.stdin })) console.log(JSON.stringify(module.markdown.render(JSON.parse(line))))
