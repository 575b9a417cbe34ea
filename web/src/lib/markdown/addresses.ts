import { LinkifyIt, REBuilder, type SchemaOpts } from 'linkify-it'

/** Chinese, Japanese and Korean characters, which stand beside an address without a space. */
const eastern = '[\\u1100-\\u11ff\\u2e80-\\ud7ff\\uf900-\\ufaff\\uff00-\\uffef\\ud840-\\ud88f]'

/**
 * Finds addresses in text that has no spaces. An address ends where such a character follows a
 * Latin letter or digit: `https://x.example/a请看`. But `https://x.example/wiki/东京` is one address.
 */
class Patterns extends REBuilder {
  override get_text_separators(): RegExp {
    return (this.cache.separators ??= new RegExp(`${super.get_text_separators().source}|(?<=[a-z\\d][*~]*)${eastern}`))
  }
  override get_mail_name_validator(): RegExp {
    return (this.cache.mail ??= new RegExp(`(?:^|[<>"(]|${this.src_ZCc}|${eastern})(${this.get_mail_name().source})$`))
  }
}

/** The text up to a space or to Markdown's marks for bold and struck text. */
const unmarked = /(?:(?!\*\*|~~)\S)*/y

/** An address also ends before marks, as in `~~https://x.example/a~~`. */
const web: SchemaOpts = {
  validate(text, pos, { re }) {
    const address = re.get_http_validator()
    address.lastIndex = unmarked.lastIndex = pos
    unmarked.test(text)
    const found = address.exec(text.slice(0, unmarked.lastIndex))?.[0] ?? ''
    return found.replace(/(?<![*_~])[*_~]+$/, '').length
  },
}

export const addresses = new LinkifyIt({ rebuilder: new Patterns() }).add('http:', web).add('https:', web)
