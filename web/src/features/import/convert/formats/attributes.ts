// What handbooks write behind links, pictures and headings: sizes, classes and ids.
import { namesOf, outlineOf } from '@/lib/markdown/headings'
import type { Masked } from '@/lib/markdown/masked'
import { decoded, plainly } from '../../read/paths'
import { attributeOf } from '../links'

const pair = String.raw`[\w-]+=(?:"[^"\n]*"|'[^'\n]*'|[^\s{}"']+)`
const named = String.raw`[.#][a-zA-Z_][\w-]*`
const anyList = String.raw`\{:? *(?:${named}|${pair})(?:[ ,]+(?:${named}|${pair}))* *\}`
/** Behind a link, any list is one. Elsewhere it needs a colon, a class or an id, so that `{a=1}` stays. */
const lists = new RegExp(String.raw`(?<=\))${anyList}|[ \t]?(?=\{(?::| *[.#]))${anyList}(?=[ \t]*$)|(?<=[\]*\ufdd3])(?=\{(?::| *\.))${anyList}`, 'gm')
const sized = new RegExp(String.raw`!\[([^[\]\n]*)\]\(<?((?:[^()<>"\n]|\([^()\n]*\))+?)>?(?: +"[^"\n]*")?(?: +=(\d*%?)(?:x\d*%?)?\)(?:${anyList})?|\)(${anyList}))`, 'g')

const referenceWithList = new RegExp(String.raw`(!?)\[([^[\]\n]*)\](?:\[([^[\]\n]*)\])?(${anyList})`, 'g')
const definition = /^ {0,3}\[(?!\^)([^[\]\n]+)\]: +(<[^<>\n]+>|\S+)/gm

/** `![Map][m]{width=300}` gets the address of its label, so that its list is read. A link only loses its list. */
export function withoutReferenceLists(text: Masked): void {
  const definitions = [...text.text.matchAll(definition)].reverse()
  const addresses = new Map(definitions.map(([, label, address]) => [label!.toLowerCase(), address!]))
  text.replace(referenceWithList, (all, isPicture, words, label, list) => {
    const address = addresses.get((label || words).toLowerCase())
    if (!address) return all
    return isPicture ? `![${words}](${address})${list}` : all.slice(0, -list.length)
  })
}

/** `![](map.png =300x)` and `![](map.png){width=300}` become tags, which keep the width. */
export function withPictureTags(text: Masked): void {
  text.replace(sized, (all, alt, address, size, list) => {
    const width = /^\d+%?/.exec(size ?? attributeOf(list.replace(/[{}]:?/g, ' '), 'width') ?? '')?.[0]
    if (!width) return size === undefined ? all : `![${alt}](<${address}>)`
    return `<img src="${address.replaceAll(' ', '%20')}" width="${width}" alt="${alt.replace(/["<>|]/g, ' ')}">`
  })
  // The reader knows a tag only in one line.
  text.replace(/<img\s[^<>]*>/gi, (tag) => tag.replace(/\s*\n\s*/g, ' '))
}

const anchorTag = /<a\s[^<>]*\b(?:id|name)=[^<>]*(?:\/>|>\s*<\/a>)/gi

/** Removes lists of attributes and empty anchors. Returns the words of headings by the ids that these gave them. */
export function takeAttributes(text: Masked): Map<string, string> {
  const ids = new Map<string, string>()
  text.replace(/^((?:<a\s[^<>\n]*>(?:<\/a>)?\s*\n)?)(#{1,6} .*)$/gm, (all, before, heading) => {
    const id = /\{:? *#([^\s{}]+)[^{}]*\}\s*$/.exec(heading)
    const rest = heading.slice(0, id?.index).replace(anchorTag, '').trimEnd()
    const given = [id?.[1], ...(all.match(anchorTag) ?? []).map((tag) => attributeOf(tag, 'id') ?? attributeOf(tag, 'name'))]
    for (const one of given) if (one) ids.set(one, outlineOf(text.shown(rest))[0]?.text ?? '')
    return given.some(Boolean) ? before + rest : all
  })
  text.replace(anchorTag, () => '')
  text.replace(lists, () => '')
  return ids
}

/** The names of a text's headings, by their ids and by their plain words: each program makes other names of them. */
export function anchorsOf(body: string, ids: Map<string, string>): Record<string, string> {
  const headings = outlineOf(body)
  const names = namesOf(headings)
  const byWords = new Map(headings.map(({ text }, at) => [plainly(text), names[at]!] as const).reverse())
  const byId = [...ids].flatMap(([id, words]) => (byWords.has(plainly(words)) ? [[id, byWords.get(plainly(words))!] as const] : []))
  return Object.fromEntries([...byWords, ...names.map((name) => [name, name] as const), ...byId])
}

/** The name of the heading that a link means, if the note has it. */
export const anchorFor = (anchors: Record<string, string>, part: string): string | undefined => [part, plainly(decoded(part))].map((key) => (Object.hasOwn(anchors, key) ? anchors[key] : undefined)).find(Boolean)
