import { readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'

export interface Page {
  id: string
  title: string
  body: string
}

/** The Markdown files of a folder that fit into a note, in the order of their paths. */
export function pagesIn(folder: string): Page[] {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.md'))
  const fits = (path: string) => statSync(join(folder, path)).size < 1e6
  return paths
    .filter(fits)
    .sort()
    .map((path) => {
      const body = readFileSync(join(folder, path), 'utf8')
      return { id: crypto.randomUUID(), title: /^# (.{1,100})/m.exec(body)?.[1]?.trim() || basename(path, '.md'), body }
    })
}

/** So many of them, at even distances. */
export const spread = <T>(all: T[], count: number): T[] =>
  all.filter((_, n) => Math.floor(((n + 1) * count) / all.length) > Math.floor((n * count) / all.length))

/** Two to five words in a row of each page. */
export const queriesFor = (pages: Page[]): string[] =>
  pages.flatMap(({ body }, n) => new RegExp(` [a-z]{4,}(?: [a-z]+){${1 + (n % 4)}}`).exec(body)?.[0].trim() ?? [])
