import { decoded } from './found'

/** Code, in which nothing is a link. */
const code = /^(`{3,}|~{3,})[^]*?(?:^\1|(?![^]))|(`+)(?!`)[^]*?[^`]\2(?!`)/gm
const link = /(!?)\[((?:[^[\]\\]|\\.|\[[^[\]]*\](?!\())*)\]\((?:<([^>\n]*)>|((?:[^\s()\\]|\\.|\([^()\s]*\))+))((?:\s+(?:"[^"]*"|'[^']*'))?)\)/g
/** [[Note#Part|words]] and ![[picture.png|300]], as Obsidian and Logseq write them. */
const wikiLink = /(!?)\[\[([^\]|#\n]*)(#[^\]|\n]*)?(?:\|([^\]\n]*))?\]\]/g

/** A link to a file beside the note. */
export interface LocalLink {
  /** Relative to the note, unescaped. */
  to: string
  /** Only a name, as in `[[Note]]`: the file may be in any folder. */
  byName: boolean
  text: string
  isPicture: boolean
}

/** Markdown that shows a file beside the note, by its name. */
export const linkToFile = (path: string): string => `![](<${path.split('/').map(encodeURIComponent).join('/')}>)`

/** Replaces links to other files. `replace` returns the Markdown, or undefined to keep the link. */
export async function relink(body: string, replace: (link: LocalLink) => Promise<string | undefined>): Promise<string> {
  const parts: string[] = []
  let at = 0
  for (const { index, 0: found } of body.matchAll(code)) {
    parts.push(await outsideCode(body.slice(at, index), replace), found)
    at = index + found.length
  }
  parts.push(await outsideCode(body.slice(at), replace))
  return parts.join('')
}

async function outsideCode(text: string, replace: (link: LocalLink) => Promise<string | undefined>): Promise<string> {
  const linked = await replaceEach(text, link, ([, mark, words, quoted, plain]) => {
    const address = quoted ?? plain!
    return /^(?!attachment:)[a-z][a-z0-9+.-]*:|^[#/]/i.test(address) ? undefined : replace({ to: unescaped(address.replace(/#[^]*$/, '')), byName: false, text: words!, isPicture: !!mark })
  })
  return replaceEach(linked, wikiLink, ([, mark, name, part, words]) =>
    replace({ to: name!.trim(), byName: true, text: words && !(mark && /^\d+(?:x\d+)?$/.test(words)) ? words : name!.trim() || (part ?? '').slice(1), isPicture: !!mark }),
  )
}

const unescaped = (address: string) => decoded(address.replace(/\\(?=[!-/:-@[-`{-~])/g, ''))

async function replaceEach(text: string, pattern: RegExp, replace: (found: RegExpExecArray) => Promise<string | undefined> | undefined): Promise<string> {
  const parts: string[] = []
  let at = 0
  for (const found of text.matchAll(pattern)) {
    parts.push(text.slice(at, found.index), (await replace(found)) ?? found[0])
    at = found.index + found[0].length
  }
  parts.push(text.slice(at))
  return parts.join('')
}
