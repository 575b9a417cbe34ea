import { Masked } from '@/lib/markdown/masked'
import { decoded } from '../read/paths'

const inBrackets = String.raw`\[((?:[^[\]\\]|\\.|\[[^[\]]*\])*)\]\((<[^<>\n]*>[^()\n]*|[^()\\\n]*(?:(?:\\.|\([^()\n]*\))[^()\\\n]*)*)\)`

/** A link or a picture in a note. */
export interface Link {
  /** As it is written, without a title. */
  address: string
  /** A path relative to the note, unescaped; or a name. Empty for the note itself. */
  to: string
  /** What follows `#`: a heading, or `^` and the id of a paragraph. */
  part: string
  /** Only a name, as in `[[Note]]`: the file may be in any folder. */
  byName?: boolean
  /** Markdown; but plain text if `byName`. */
  text: string
  /** It shows its target, as `![](…)` does. */
  isPicture?: boolean
  width?: string
  /** It only looks like the name of a file, so nothing is missing if there is none. */
  isOptional?: boolean
  /** The link as it is written, but with another address. */
  withAddress?(address: string): string
}

export function linkAt(address: string, text: string, isPicture?: boolean): Link {
  const [to = '', ...part] = address.replace(/\\(?=[!-/:-@[-`{-~])/g, '').split('#')
  return { address, to: decoded(to), part: decoded(part.join('#')), text, isPicture }
}

function inline([all, mark, words, target]: string[]): Link {
  const [, quoted, plain] = /^\s*(?:<([^<>]*)>|(.*?)(?:\s+(?:"[^"]*"|'[^']*'))?\s*$)/.exec(target!)!
  const [, text = words!, width] = (mark && /^(.*?)\\?\|(\d+)(?:x\d+)?$/.exec(words!)) || []
  const [address, start] = [quoted ?? plain!, all!.length - target!.length - 1]
  return { ...linkAt(address, text, !!mark), width, withAddress: (other) => all!.slice(0, start) + all!.slice(start).replace(address, () => other) }
}

/** An attribute of a tag. */
export const attributeOf = (tag: string, name: string): string | undefined =>
  new RegExp(`\\s${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)'|([^\\s>]+))`, 'i').exec(tag)?.slice(1).find((value) => value !== undefined)?.replaceAll('&amp;', '&')

function tag([all]: string[]): Link {
  const address = attributeOf(all!, 'src') ?? ''
  return { ...linkAt(address, attributeOf(all!, 'alt') ?? '', true), width: /^\d+%?/.exec(attributeOf(all!, 'width') ?? '')?.[0], withAddress: (other) => all!.replace(`"${address}"`, () => `"${other}"`) }
}

/** [[Note#Part|words]] and ![[picture.png|300]]. In a table, the bar has a backslash. */
function wiki([, mark, inside]: string[]): Link {
  const [address = '', ...others] = inside!.split(/\\?\|/)
  const [name = '', ...parts] = address.split('#').map((piece) => piece.trim())
  const width = mark ? /^(\d+)(?:x\d+)?$/.exec(others.at(-1) ?? '')?.[1] : undefined
  const text = (width ? others.slice(0, -1) : others).join(' ').trim()
  return { address, to: name, part: parts.at(-1) ?? '', byName: true, text, isPicture: !!mark, width }
}

/** Pictures come first, because links can have them as their text. */
const forms: [RegExp, (found: string[]) => Link][] = [
  [/(?<!\\)<img\s[^<>]*>/gi, tag],
  [new RegExp(String.raw`(?<!\\)(!)${inBrackets}`, 'g'), inline],
  [new RegExp(String.raw`(?<![\\!])()${inBrackets}`, 'g'), inline],
  [/(?<!\\)(!?)\[\[([^[\]\n]+)\]\]/g, wiki],
  [/\(\(([0-9a-f-]{36})\)\)/g, ([address, id]) => ({ address: address!, to: '', part: `^${id}`, byName: true, text: '', isPicture: true })],
]
const definition = /^( {0,3}\[(?!\^)[^[\]\n]+\]: +)(<[^<>\n]+>|\S*[./][\w#/-]\S*)(?= *$| +["'])/gm

/** Markdown that shows a file beside the note, by its name. */
export const linkToFile = (path: string): string => `![](<${path.split('/').map(encodeURIComponent).join('/')}>)`

/** Replaces links outside code. `replace` returns the Markdown, or undefined to keep the link. */
export function relink(body: string, replace: (link: Link) => string | undefined): string {
  if (!/\]\(|\[\[|\]:|<img|\(\(/i.test(body)) return body
  const masked = new Masked(body)
  for (const [pattern, read] of forms) {
    masked.replace(pattern, (all, ...groups) => masked.hide(replace(read([all, ...groups.slice(0, -2)].map((part) => masked.shown(part)))) ?? all))
  }
  masked.replace(definition, (all, label, address) => {
    const target = /\]\((\/\S+?)(?: "[^"]*")?\)$/.exec(replace(linkAt(address.replace(/^<|>$/g, ''), label.trim().slice(1, -2))) ?? '')?.[1]
    return target ? label + target : all
  })
  return masked.shown()
}

export function linksIn(body: string): Link[] {
  const links: Link[] = []
  relink(body, (link) => void links.push({ ...link, withAddress: undefined }))
  return links
}

/** The links that have a line or an item to themselves, as in a list of pages. */
export const listedIn = (body: string): Link[] =>
  linksIn((body.match(/(?<=^[ \t>*+#-]{0,40}(?:\d+\. )?\*{0,2})(?:\[(?:[^\]\\\n]|\\.)*\]\((?:\S+|<[^<>\n]+>)\)|\[\[[^[\]\n]+\]\])(?=\**[ \t]*$)/gm) ?? []).join('\n'))
