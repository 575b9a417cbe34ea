import { endingOf, nameOf } from './paths'
import type { Cause, Problem } from '../report/problem'

/** Exports that cannot be read, by their endings or names: the program, and what to do instead. */
const kinds: [RegExp, string, Cause][] = [
  [/\.(?:one|onepkg|onetoc2)$/, 'OneNote', 'useWord'],
  [/\.sdocx$/, 'Samsung Notes', 'useWord'],
  [/\.(?:doc|rtf|odt|pages)$/, '', 'useWord'],
  [/\.org$/, 'Org mode', 'useMarkdown'],
  [/\.canvas$/, 'Obsidian Canvas', 'useMarkdown'],
  [/\.affine$/, 'AFFiNE', 'useMarkdown'],
  [/^standard notes backup/, 'Standard Notes', 'useMarkdown'],
  [/^entities\.xml$/, 'Confluence (XML)', 'useHtml'],
  [/\.ct[bdxz]$/, 'CherryTree', 'useHtml'],
  [/\.nsx$/, 'Synology Note Station', 'useHtml'],
  [/\.tid$/, 'TiddlyWiki', 'useHtml'],
  [/\.(?:znote|zkn3|notes|mht|mhtml|webarchive)$/, '', 'useHtml'],
  [/\.(?:7z|rar|bz2|xz)$/, '', 'unpack'],
]

/** The problem of a file that has notes of a kind that cannot be read; undefined for other files. */
export function unknownKind(path: string): Problem | undefined {
  const [, program, cause] = kinds.find(([name]) => name.test(nameOf(path).toLowerCase())) ?? []
  return cause && { path, why: 'unreadable', cause, detail: program || `.${endingOf(path)}` }
}
