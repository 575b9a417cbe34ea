// The tables of contents of handbooks.
import type { Token } from 'markdown-it'
import { parse } from 'yaml'
import { markdown } from '@/lib/markdown/render'
import { type Link, linkAt, linksIn } from '../links'
import { textOf } from '../../report/words'

/** A line of a table of contents: a page, a section of others, or both. */
export interface Entry {
  title: string
  link?: Link
  /** The folder whose pages the section lists, relative to the pages. */
  folder?: string
  below: Entry[]
}

export interface Contents {
  entries: Entry[]
  /** The folder of the pages, relative to the file. */
  pages?: string
  /** The file has other text, too. */
  hasText?: boolean
}

/** What a reader sees of a line of Markdown. */
export const plainText = (line: string): string => textOf(markdown.parseInline(line.replace(/<\/?[a-z][^<>]*(?<!\\)>(?<!<[a-z]+:[^<>]*>)/gi, ''), {})).replace(/\s+/g, ' ').trim()

/** GitBook's `SUMMARY.md` and GitHub's `_Sidebar.md`: lists of links. Headings and bold lines begin sections. */
export function listedContents(body: string): Contents {
  const tokens: Token[] = []
  markdown.block.parse(body, markdown, {}, tokens)
  const top: Entry[] = []
  /** The list of the section, and those of the open items. */
  const open = [top]
  let hasText = false
  for (const [at, { type, content }] of tokens.entries()) {
    if (type === 'list_item_close') open.pop()
    if (type === 'list_item_open') open.push([])
    if (type === 'hr' && open.length === 1) open[0] = top
    if (type === 'fence' || type === 'code_block') hasText = true
    if (type !== 'inline') continue
    const links = linksIn(content).filter(({ isPicture }) => !isPicture)
    const entries = links.length ? links.map((link): Entry => ({ title: plainText(link.text), link, below: [] })) : [{ title: plainText(content), below: [] }]
    const isHeading = tokens[at - 1]!.type === 'heading_open' || /^\*\*[^\n]+\*\*:?$/.test(content)
    const isItem = tokens[at - 2]?.type === 'list_item_open'
    if (links.length ? /[\p{L}\p{N}]/u.test(content.replace(/(?<!!)\[(?:[^\]\\]|\\.)*\]\((?:[^()]|\([^()]*\))*\)/g, '')) : !isHeading && !isItem) hasText = true
    if (isItem) {
      open.at(-2)!.push(...entries)
      open[open.length - 1] = entries[0]!.below
    } else if (isHeading && open.length === 1) {
      top.push(...entries)
      open[0] = entries[0]!.below
    } else if (links.length) open.at(-1)!.push(...entries)
  }
  return { entries: top, hasText }
}

const isObject = (value: unknown): value is Record<string, unknown> => !!value && typeof value === 'object' && !Array.isArray(value)
const yamlOf = (text: string): unknown => parse(text, { schema: 'failsafe', logLevel: 'silent', uniqueKeys: false })
const textIn = (value: unknown) => (typeof value === 'string' ? value : undefined)
const pageAt = (address: string, title = ''): Entry => ({ title, link: linkAt(address, title), below: [] })

/** `mkdocs.yml`. Only two fields are read, because others have tags of Python. Throws if they are no YAML. */
export function mkDocsContents(text: string): Contents {
  const field = (name: string) => (yamlOf(new RegExp(`^${name}:.*(?:\\n(?:[ \\t#-].*)?)*`, 'm').exec(text)?.[0] ?? '') as Record<string, unknown> | null)?.[name]
  const entryOf = (value: unknown, title = ''): Entry[] => {
    if (isObject(value)) return Object.entries(value).flatMap(([name, inside]) => entryOf(inside, plainText(name)))
    if (Array.isArray(value)) return title ? [{ title, below: value.flatMap((one) => entryOf(one)) }] : value.flatMap((one) => entryOf(one))
    if (typeof value !== 'string' || /^\.\.\.|\*/.test(value)) return [] // patterns of plugins
    return [/^[^:]*\/$/.test(value) ? { title, folder: value, below: [] } : pageAt(value, title)]
  }
  return { entries: entryOf(field('nav') ?? field('pages')), pages: textIn(field('docs_dir')) ?? 'docs' }
}

/** A literal of JavaScript is YAML, once it has no comments. Throws if the sidebars are computed. */
export function docusaurusContents(text: string): Contents {
  const code = text.replace(/("(?:[^"\\\n]|\\.)*")|'((?:[^'\\\n]|\\.)*)'|`([^`]*)`|\/\/.*|\/\*[^]*?\*\//g, (_, double?: string, single?: string, template?: string) => {
    const words = single ?? template
    return double ?? (words === undefined ? '' : JSON.stringify(words.replace(/\\(.)/g, '$1')))
  })
  const literal = /(?:^\s*|(?:=|export default)\s*)(\{[^]*\})/.exec(code)?.[1] ?? ''
  const sidebars = Object.entries(yamlOf(literal.replace(/\s+/g, ' ').replace(/(?<=[{,] ?\w+):(?=["[{])/g, ': ')) as Record<string, unknown>)
  const entries = sidebars.flatMap(([, items]) => sidebarEntries(items))
  return { entries }
}

function sidebarEntries(item: unknown): Entry[] {
  if (typeof item === 'string') return [pageAt(item)]
  if (Array.isArray(item)) return item.flatMap(sidebarEntries)
  if (!isObject(item)) return []
  const [title = '', id, href, folder] = [item.label, item.id, item.href, item.dirName].map(textIn)
  switch (item.type) {
    case undefined:
      return Object.entries(item).map(([label, items]) => ({ title: label, below: sidebarEntries(items) }))
    case 'category': {
      const below = sidebarEntries(item.items)
      return [{ title, link: sidebarEntries(item.link)[0]?.link, folder: below.find((one) => !one.title && one.folder)?.folder, below }]
    }
    case 'autogenerated':
      return [{ title: '', folder, below: [] }]
    default:
      return (id ?? href) ? [pageAt((id ?? href)!, title)] : []
  }
}

/** Docusaurus's `_category_.json` or `_category_.yml`. */
export function categoryIn(text: string): { title?: string; position?: number } {
  const { label, position } = yamlOf(text) as Record<string, unknown>
  return { title: textIn(label), position: Number.isFinite(Number(position)) ? Number(position) : undefined }
}
