// Writes compressed copies of the built files for the gateway to send. index.html is left out: the
// gateway changes it for each response.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliCompressSync, constants, gzipSync } from 'node:zlib'

const dist = new URL('../dist/', import.meta.url).pathname

/** Brotli would save a tenth of these downloads, and add 3 MB to the gateway's image. */
const isRarelyLoaded = (file) => /^assets\/(?:code|libraries)\//.test(file.slice(dist.length))

for (const entry of readdirSync(dist, { recursive: true, withFileTypes: true })) {
  const file = join(entry.parentPath, entry.name)
  if (!entry.isFile() || !/\.(m?js|css|svg|webmanifest)$/.test(file)) continue
  const plain = readFileSync(file)
  if (plain.length < 1024) continue
  writeFileSync(`${file}.gz`, gzipSync(plain, { level: 9 }))
  if (isRarelyLoaded(file)) continue
  writeFileSync(`${file}.br`, brotliCompressSync(plain, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }))
}
