// What pages have for site generators and linters. Any folder can have it, also without a sign of its program.
import type { Masked } from '@/lib/markdown/masked'
import { destination } from '@/lib/paste/links'

const switches = [
  /^(?:markdownlint|textlint|eslint|markdown-link-check)-(?:disable|enable|capture|restore|configure-file)\b/,
  /^(?:prettier|dprint|deno-fmt)-ignore(?:-\w+)?$/,
  /^(?:lint|alex) (?:disable|enable|ignore)\b/,
  /^vale (?:on|off|\S+ = \w+)$/,
  /^(?:cspell|spell-?checker): ?(?:disable|enable|ignore|words)/i,
  /^(?:more|truncate|\/?toc|tocstop|omit (?:in|from) toc)$/i,
]

/** Whether the text of an HTML comment is an instruction to a tool. */
export const isSwitch = (comment: string): boolean => switches.some((pattern) => pattern.test(comment))

/** Tags that stand for an address, which is their group. */
const addressTags = [
  /^\{%-? *\w+ +["']([^"']+)["'] *-?%\}/, // {% page "/leave/" %}
  /^\{%-? *(?:link|post_url) +(\S+) *-?%\}/,
  /^\{\{[<%] *(?:rel)?ref +"([^"]+)" *[>%]\}\}/,
  /^\{\{ *["']([^"']+)["'] *\| *(?:relative_|absolute_)?url *\}\}/,
]
const siteRoot = /^(?:\{\{ *site\.(?:base)?url *\}\})+/
const taggedAddress = /(?<=\]\()\{[{%][^()\n]*(?=\))|(?<=^\[(?!\^)[^[\]\n]{1,200}\]: )\{[{%].*/gm

/** Writes the addresses of links without the tags of Jekyll, Eleventy and Hugo. */
export function withoutAddressTags(text: Masked): void {
  text.replace(taggedAddress, (written) => {
    const address = written.replace(siteRoot, '') || '/'
    const tag = addressTags.find((pattern) => pattern.test(address))
    return tag ? address.replace(tag, (_, path: string) => destination(path)) : address
  })
}

/** The tags of Liquid and Nunjucks, and the shortcodes of Hugo, in a text. */
export const templateTagsIn = (text: string): string[] => text.match(/\{%[^{}]*%\}|\{\{<[^{}]*>\}\}/g) ?? []
