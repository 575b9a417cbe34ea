// MDX, as Docusaurus has it: Markdown with imports and components.
import { linkTo } from '@/lib/markdown/links'
import { destination } from '@/lib/paste/links'
import { Masked } from '@/lib/markdown/masked'
import { attributeOf } from '../links'
import { asLabel, indentOf, outdented } from './boxes'

/** Whether a text imports something of Docusaurus. */
export const importsDocusaurus = (text: string): boolean => /^import .* from ['"]@(?:theme|site|docusaurus)\//m.test(text)

const statement = /(?<=^|; )import (?:([\w$]+|\* as \w+),? ?)?(?:\{[^{}]*\} ?)?(?:from )?['"]([^'"\n]+)['"];? ?/gm
/** The attributes of a tag. Values in braces may hold any sign. */
export const jsxAttributes = String.raw`(?:\s(?:[^<>{}"]|"[^"]*"|\{(?:[^{}]|\{[^{}]*\})*\})*?)?`
const wrapper = new RegExp(`<(/?)(Tabs|TabItem|Admonition|BrowserOnly|details|div)${jsxAttributes}>`, 'g')
/** Components for navigation, which the tree and the outline replace. */
const navigation = new RegExp(`<(?:DocCardList|TOCInline)${jsxAttributes}/>`, 'g')

/** Rewrites imports, comments, tabs and boxes. Other components stay, and the report names them. */
export function withoutMdx(source: string): string {
  const text = new Masked(source, { onlyFences: true })
  const imported = new Map<string, string>()
  text.replace(statement, (_, name, path) => {
    imported.set(name, path.replaceAll('\\', ''))
    return ''
  })
  text.replace(/\{\/\*((?:(?!\{\/\*)[^])*?)\*\/\}/g, (_, comment) => (/^\s*#[\w-]+\s*$/.test(comment) ? `{${comment.trim()}}` : `<!--${comment}-->`))
  text.replace(/<!--\s*(?:truncate|prettier-ignore[\w-]*)\s*-->|^<head>(?:(?!<head>)[^])*?<\/head>/gm, () => '')
  text.replace(navigation, () => '')
  text.replace(/<([A-Z]\w*) *\/>/g, (tag, name) => (/\.mdx?$/.test(imported.get(name) ?? '') ? linkTo('', destination(imported.get(name)!)) : tag))
  text.replace(/\b(src|href|to)=\{(?:(?:require|useBaseUrl)\(\s*['"]([^'"]+)['"]\s*\)(?:\.default)?|(\w+))\}/g, (all, attribute, path, name) => {
    const address = path || imported.get(name)
    return address ? `${attribute}="${address}"` : all
  })
  text.replace(/ style=\{\{[^{}]*\}\}/g, () => '')
  text.replace(/<Link(\s[^<>]*)>([^<>]*)<\/Link>/g, (_, attributes, words) => `<a${attributes.replace(/\sto=/, ' href=')}>${words}</a>`)
  text.replace(wrapper, (tag) => tag.replace(/\s+/g, ' '))
  return withoutWrappers(text)
}

/** MDX has no indented code, so people indent what is inside a tag. */
function withoutWrappers(text: Masked): string {
  /** For each open tag, the spaces that its content loses; undefined until its first line. */
  const open: { indent: number; spaces?: number }[] = []
  const lines = text.text.split('\n').map((masked) => {
    const [whole, inner] = [text.shown(masked), open.at(-1)]
    if (inner && whole.trim()) inner.spaces ??= indentOf(whole).length - inner.indent
    const indent = Math.max(indentOf(whole).length - (inner?.spaces ?? 0), inner?.indent ?? 0)
    const line = masked.replace(wrapper, (tag, isEnd: string, name: string) => {
      if (isEnd) open.pop()
      else if (!tag.endsWith('/>')) open.push({ indent })
      if (/^[a-z]/.test(name)) return tag
      const made = name === 'Admonition' ? (isEnd ? ':::' : `:::${attributeOf(tag, 'type') ?? 'note'}[${attributeOf(tag, 'title') ?? ''}]`) : name === 'TabItem' && !isEnd ? asLabel(attributeOf(tag, 'label') ?? attributeOf(tag, 'value')) : ''
      return `\n${made && ' '.repeat(indent) + made}\n`
    })
    return outdented(text.shown(line), inner?.spaces ?? 0)
  })
  return lines.join('\n')
}
