import { namesOf } from '@/lib/markdown/headings'
import { linkTo } from '@/lib/markdown/links'
import { markdownOfText } from '@/lib/markdown/text'
import { addressFor, markdownFor, type Shown } from '../../files/link'
import { nameFor } from '../../files/name'
import { sizeOfPicture } from '../../files/picture'
import { sizeInWords } from '../../files/size'
import { hasScheme, needsTarget } from '../plan/addresses'
import { exactLinksIn, relinkExact } from '../convert/exportedLinks'
import { anchorFor } from '../convert/formats/attributes'
import { type Attachment, type Found, type Loss, paragraphs, placeOf } from '../convert/note'
import { endingOf, nameOf, plainly, stemOf } from '../read/paths'
import { idFor } from '../plan/id'
import { isTooLong } from '../convert/limits'
import { type Link, linksIn, relink } from '../convert/links'
import type { Step } from '../plan/placement'
import type { Plan, Planned } from '../plan/plan'
import { type Problem, whyOf } from '../report/problem'
import { linksInProperties, relinkProperties, withProperties } from '../convert/properties'
import { checkSize } from '../read/size'
import type { Source } from '../read/source'
import { typed } from './mediaType'

interface Attached extends Attachment {
  id: string
  shown: Shown
}

/** How deep a quoted paragraph may quote others. */
const deepestQuote = 2

const needsOriginal = ({ why, isInText }: Loss) => ['partly', 'damaged', 'unreadable'].includes(why) && !isInText

/** The final text of a note: its links lead to the ids of notes and files. */
export class Draft {
  body = ''
  /** By their paths, or by `attachment:<index>`. */
  readonly files = new Map<string, Attached>()
  readonly problems: Problem[] = []

  constructor(
    readonly found: Found,
    readonly id: string,
    private readonly plan: Plan,
    private readonly stepOf: (note: Planned) => Step,
  ) {}

  private idOf(note: Planned): string {
    return this.stepOf(note).id
  }

  /** `source` is the file that the note was found in. */
  async write(source?: Source): Promise<this> {
    const { found, plan } = this
    for (const [at, file] of (found.attachments ?? []).entries()) await this.attach(`attachment:${at}`, file)
    const links = (found.isExact ? exactLinksIn : linksIn)(found.body)
    for (const link of links) await this.read(link, plan.finder.find(link, found.path))
    // Visitors can download the files that the text links to. The original has the front matter and comments, too.
    const forText = new Set(this.files.keys())
    if (!found.hasFrontMatter && !found.properties && !found.hiddenComments) forText.add('original')
    for (const link of linksInProperties(found)) await this.read(link, plan.finder.find(link, found.path))
    const used = new Set<Attached>()
    const text = (found.isExact ? relinkExact : relink)(found.body, (link) => this.relinked(link, found.path, used, 0))
    const properties = relinkProperties(found, (link, isInText) => this.relinkedValue(link, isInText))
    const isWhole = !isTooLong(properties + text)
    if (!isWhole) this.problems.push({ path: placeOf(found), why: 'asFile' })
    if (source && (!isWhole || found.losses?.some(needsOriginal))) {
      await this.attach('original', found.original?.() ?? { name: nameOf(source.path), content: await source.read() })
    }
    const kept = isTooLong(properties) ? '' : properties
    const [unshown, unnamed] = [[] as string[], [] as string[]]
    for (const [key, file] of this.files) {
      if (isWhole && used.has(file)) continue
      if (forText.has(key)) unshown.push(markdownFor(file.id, file.name, file.shown))
      else if (!kept.includes(file.id)) unnamed.push(linkTo(file.name, `/files/${file.id}`))
    }
    const front = withProperties(kept, unnamed.length ? [['attachments', unnamed]] : []) ?? ''
    this.body = front + (unshown.length || !isWhole ? paragraphs(isWhole && text, ...unshown) : text)
    return this
  }

  private async read({ text, byName }: Link, path = ''): Promise<void> {
    const file = this.plan.files.get(path)
    if (!file || this.files.has(path) || this.problems.some((one) => one.path === path)) return
    try {
      checkSize(file.size)
      // Some programs number their files, and have the names in the text.
      const words = text.replaceAll('\\', '')
      const isName = !byName && !words.includes('/') && !!endingOf(words) && [endingOf(words), ''].includes(endingOf(path))
      const name = isName ? words : nameOf(path)
      await this.attach(path, { name, content: await file.read() })
    } catch (err) {
      this.problems.push({ path, why: whyOf(err) })
    }
  }

  private async attach(key: string, { name, content: untyped }: Attachment): Promise<void> {
    const content = typed(untyped, name)
    const shown = (await sizeOfPicture(content)) ?? sizeInWords(content.size)
    this.files.set(key, { id: idFor(`${this.id} ${key}`), name: nameFor(name), content, shown })
  }

  /** A value links to a whole note or to a file, and shows no picture. */
  private relinkedValue(link: Link, isInText = false): string | undefined {
    const { found, plan } = this
    const path = plan.finder.find(link, found.path) ?? ''
    const [file, note] = [this.files.get(path), plan.notes.get(path)]
    if (found.isExact || (isInText && (!file || link.isPicture))) return this.relinked(link, found.path, new Set(), 0)
    if (file) return fileLink({ ...link, isPicture: false }, { ...file, shown: '' })
    if (!note) return undefined
    const target = `/n/${this.idOf(note)}`
    return link.byName || !link.text ? linkTo(link.text || link.to || note.title, target) : `[${link.text}](${target})`
  }

  private relinked(link: Link, from: string, used: Set<Attached>, depth: number): string | undefined {
    const { address, part, byName, text } = link
    const { isExact } = this.found
    if ((isExact && byName) || (!byName && address.startsWith('#'))) return undefined
    if (!byName && /[%}]\}/.test(part)) return undefined // inside an unknown tag, which the report names
    const block = part.startsWith('^') ? this.plan.blocks.get(part) : undefined
    const path = address.startsWith('attachment:') ? address : (block?.path ?? this.plan.finder.find(link, from) ?? '')
    const [file, note] = [this.files.get(path), this.plan.notes.get(path)]
    if (file) used.add(file)
    if (isExact) {
      const target = file ? `/files/${file.id}` : note && link.to && `/n/${this.idOf(note)}`
      return target ? link.withAddress?.(target + (/#.*/.exec(address)?.[0] ?? '')) : undefined
    }
    if (file) return fileLink(link, file)
    if (!note || (!link.to && !block && (!byName || (part.startsWith('^') && !this.plan.blocks.has(path + part))))) return this.withoutTarget(link)

    // Neither the words nor the title of a draft are copied into a note that is no draft.
    const isPrivate = note.isDraft && !this.found.isDraft
    const quoted = isPrivate ? undefined : (block ?? this.plan.blocks.get(path + part))?.text
    const anchor = part.startsWith('^') || !part ? '' : (note.anchors ? anchorFor(note.anchors, part) : namesOf([{ text: part }])[0])
    const target = (path === this.found.path && anchor ? '' : `/n/${this.idOf(note)}`) + (anchor ? `#${anchor}` : '')
    if (text && !byName) return `[${text}](${target})`
    const name = link.to && byName ? link.to : (!isPrivate && note.title) || nameOf(path)
    const linked = linkTo(text || (anchor && byName ? [link.to, part].filter(Boolean).join(' › ') : name), target)
    if (!quoted || !link.isPicture || text || depth >= deepestQuote) return linked
    return `${relink(quoted, (inner) => this.relinked(inner, path, used, depth + 1))} (${linked})`
  }

  /** An address that this app cannot open stays readable. */
  private withoutTarget(link: Link): string | undefined {
    const { address, to, text, byName, isPicture } = link
    if (byName) return this.found.linksAreNames && to && !isPicture ? text || markdownOfText(address) : undefined
    const isDead = this.found.isOfSite && !isPicture && needsTarget(link)
    if (!isDead && (!hasScheme(address) || /^(?:https?|mailto|tel):/i.test(address))) return undefined
    if (isDead && text && plainly(text) === plainly(stemOf(to))) return text
    const shown = markdownOfText(address)
    return text && text !== shown ? `${text} (${shown})` : shown
  }
}

function fileLink({ text, byName, isPicture, width }: Link, { id, name, shown }: Attached): string {
  if (typeof shown !== 'string' && isPicture && width) return `<img src="${addressFor(id, shown)}" width="${width}" alt="${(text || name).replace(/["<>|]/g, ' ')}">`
  const seen = typeof shown === 'string' || isPicture ? shown : ''
  const address = seen ? addressFor(id, seen) : `/files/${id}`
  return (typeof seen === 'string' ? '' : '!') + (text && !byName ? `[${text}](${address})` : linkTo(text || name, address))
}
