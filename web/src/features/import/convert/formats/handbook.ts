// Handbooks that are folders of Markdown for a site generator or a wiki.
//
// The tree and its order come from SUMMARY.md (GitBook), `nav` (MkDocs), _Sidebar.md (GitHub), .order (Azure DevOps)
// or the folders (Wiki.js). Docusaurus has sidebars.js unless it is computed, _category_.json, `sidebar_position` and
// numbers before names. Pages that are not listed follow in their folders.
//
// An included file becomes a link to its note. A link also finds a page by its address on the site, and becomes text
// if the page is not in the export. SUMMARY.md and _Sidebar.md stay notes if they have more than links to pages.
import type { Token } from 'markdown-it'
import { linkTo } from '@/lib/markdown/links'
import { markdown } from '@/lib/markdown/render'
import { destination } from '@/lib/paste/links'
import { Masked } from '@/lib/markdown/masked'
import { hasScheme } from '../../plan/addresses'
import type { Folders } from '../../read/folders'
import { around, decoded, endingOf, folderOf, nameOf, stemOf } from '../../read/paths'
import { importsDocusaurus, withoutMdx } from './mdx'

export type Handbook = 'GitBook' | 'MkDocs' | 'Docusaurus' | 'Wiki.js' | 'GitHub' | 'Azure DevOps'

/** The files by which each program is known, in the folder of a page or around it. */
const signs = Object.entries({
  MkDocs: ['mkdocs.yml', 'mkdocs.yaml'],
  Docusaurus: ['docusaurus.config.js', 'docusaurus.config.ts', 'docusaurus.config.mjs', 'sidebars.js', 'sidebars.ts', 'sidebars.json', '_category_.json', '_category_.yml'],
  GitBook: ['SUMMARY.md', '.gitbook.yaml'],
  GitHub: ['_Sidebar.md', '_Footer.md'],
  'Azure DevOps': ['.order'],
}) as [Handbook, string[]][]

/** The program that a folder was written for, if it shows. */
export function handbookIn(folder: string, folders: Folders): Handbook | undefined {
  const [found] = signs.find(([, names]) => names.some((name) => folders.at(folder + name))) ?? []
  const isWiki = /[.-]wiki\/$/.test(folder) && folders.at(`${folder}Home.md`)
  return found ?? (isWiki ? 'GitHub' : folder ? handbookIn(around(folder), folders) : undefined)
}

/** The fields of Wiki.js: front matter, or a comment in a web page. Their values have no quotes, whatever is in them. */
const wikiJsFields = /^\uFEFF?(?:---|<!--)\n(title: .*\n(?:\w+:.*\n)*?editor: .*\n(?:\w+:.*\n)*)(?:---|-->)(?:\n|$)/

/** The program that a page was written for, if it shows. */
export function handbookOf(path: string, text: string, folders: Folders): Handbook | undefined {
  if (wikiJsFields.test(text)) return 'Wiki.js'
  if (endingOf(path) === 'mdx' || importsDocusaurus(text) || /^---\n(?:.+\n){0,30}?sidebar_(?:position|label):/.test(text)) return 'Docusaurus'
  return handbookIn(folderOf(path), folders)
}

/** A page of Wiki.js with front matter that is valid YAML. */
export const withWikiJsFields = (text: string): string =>
  text.replace(wikiJsFields, (_, fields: string) => `---\n${fields.replace(/^(title|description): (?!["'])(.+)/gm, (_, name: string, value: string) => `${name}: ${JSON.stringify(value)}`)}---\n`)

/** Fields that only say how a site shows a page. */
export const settings = [
  'editor', 'layout', 'template', 'icon', 'hide', 'search', 'toc', 'coverY', 'slug', 'id', 'permalink', 'custom_edit_url', 'displayed_sidebar', 'hide_title', 'hide_table_of_contents',
  'sidebar_label', 'sidebar_class_name', 'pagination_label', 'pagination_next', 'pagination_prev', 'toc_min_heading_level', 'toc_max_heading_level',
].map((name) => name.toLowerCase())

export const isIndex = (path: string): boolean => /^(?:_?index|README|[Rr]eadme)$/.test(stemOf(path))

/** Docusaurus sorts by a number at the start of a name, and does not show it. */
export const withoutNumber = (name: string): string => name.replace(/^\d{1,3}[-_. ]+(?=\p{L})/u, '')

/** The title for the name of a file or folder: `travel-rules` is "Travel rules". */
export function titleOfName(name: string, handbook: Handbook): string {
  if (handbook === 'GitHub' || handbook === 'Azure DevOps') return decoded(name.replaceAll('-', ' ')).replace(/^_/, '')
  return withoutNumber(name).replace(/[-_]+/g, ' ').trim().replace(/^\p{Ll}/u, (first) => first.toUpperCase()) || name
}

/** Rewrites what only this program has. */
export function handbookMarkdown(source: string, handbook: Handbook): string {
  const text = new Masked(handbook === 'Docusaurus' ? withoutMdx(source) : source, { onlyFences: true })
  text.replace(/^(?:\[TOC\]|\[\[_TO(?:C|SP)_\]\])[ \t]*$\n*/gim, () => '')
  text.replace(/<(script|style)[\s>](?:(?!<\1[\s>])[^])*?<\/\1>/gi, () => '')
  text.replace(/^[|:\u00a0 -]+$/gm, (rule) => rule.replaceAll('\u00a0', ' '))
  if (handbook === 'MkDocs') text.replace(/^([ \t]*)-+8<-+ "([^"\n]+)"[ \t]*$/gm, (_, indent, path) => `${indent}[](${destination(path)})`)
  if (handbook === 'GitHub') text.replace(/(?<![\\!])\[\[([^[\]\n]+)\]\](?!\()/g, (_, inside) => gollumLink(inside))
  return text.shown()
}

/** GitHub's wiki has the words first: `[[words|Page]]`, and `[[map.png|alt=Map]]` for a picture. */
function gollumLink(inside: string): string {
  const [first = '', ...others] = inside.split(/\\?\|/).map((part) => part.trim())
  if (/\.(?:png|jpe?g|gif|svg|webp)(?:\?.*)?$/i.test(first) && !others.some(hasScheme)) {
    const option = (name: string) => new RegExp(`(?:^|[|,]) *${name} *= *([^|,]+)`).exec(others.join('|'))?.[1]
    const description = option('alt') ?? others.find((one) => !one.includes('=')) ?? nameOf(first)
    return `!${linkTo(description, destination(first))}${option('width') ? `{width=${option('width')}}` : ''}`
  }
  const target = others.at(-1) ?? first
  return `[${first}](${destination(hasScheme(target) ? target : target.replaceAll(' ', '-'))})`
}

/** Joins the lines of each paragraph, as sites do. In a note, a new line is a new line. */
export function withJoinedLines(body: string): string {
  const [tokens, lines] = [[] as Token[], body.split('\n')]
  markdown.block.parse(body, markdown, {}, tokens)
  const isContinued = new Set<number>()
  for (const [at, { type, map }] of tokens.entries()) {
    if (type !== 'paragraph_open' || tokens[at + 1]!.content.includes('$$')) continue
    for (let line = map![0] + 1; line < map![1]; line++) {
      const isBroken = /(?: {2}|\\)$|^[\s>]*\[![\w-]+\]/.test(lines[line - 1]!) || /^[\s>]*(?:[:|]|\[[^\]]+\]:)/.test(lines[line]!)
      if (!isBroken) isContinued.add(line)
    }
  }
  return lines.map((line, at) => (isContinued.has(at) ? ` ${line.replace(/^[\s>]*/, '')}` : `\n${line}`)).join('').slice(1)
}
