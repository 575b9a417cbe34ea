// The links in a note that Noteworks has exported. Its text must come back exactly, so the reader decides what is a link.
import type { Token } from 'markdown-it'
import { markdown } from '@/lib/markdown/render'
import { hasScheme } from '../plan/addresses'
import { decoded } from '../read/paths'
import type { Link } from './links'
import { restoreViews } from './exportedViews'

/** What could be the address of a link, of a definition or in a tag. */
const candidate = /(\]\([\s>]{0,99}|\]:[\s>]{0,99}|\ssrc=["']?)(?:<(?!img\s)([^<>\n]+)>|((?:[^\s<>()[\]"']|\([^\s()]*\))+))/gi
const marker = '/files/candidate-'

/** Calls `replace` for each candidate that is a path to a file beside the note. */
function replaceCandidates(body: string, replace: (address: string, at: number) => string | undefined): string {
  return body.replace(candidate, (all, before: string, inAngles: string | undefined, plain: string, at: number) => {
    const address = inAngles ?? plain
    const other = /^[^/#].*[./]/.test(address) && !hasScheme(address) ? replace(address, at) : undefined
    return other === undefined ? all : before + (inAngles ? `<${other}>` : other)
  })
}

/** The places of the candidates that the reader takes for addresses, and whether each is that of a picture. */
function placesIn(body: string): Map<number, boolean> {
  const [marked, places] = [replaceCandidates(body, (_, at) => marker + at), new Map<number, boolean>()]
  if (marked === body) return places
  const add = (address: unknown, isPicture = false) => String(address).startsWith(marker) && places.set(Number(String(address).slice(marker.length)), isPicture)
  const visit = (token: Token): unknown => (token.type === 'image' ? add(token.attrGet('src'), true) : add(token.attrGet('href')) || token.children?.forEach(visit))
  const env: { references?: Record<string, { href: string; title: string }> } = {}
  const tokens = markdown.parse(marked, env)
  for (const { href } of Object.values(env.references ?? {})) add(href)
  tokens.forEach(visit)
  return places
}

/** Like `relink`, but `replace` returns only the address, which `withAddress` leaves as it is. */
export function relinkExact(exported: string, replace: (link: Link) => string | undefined): string {
  const body = restoreViews(exported, replace)
  const places = placesIn(body)
  return replaceCandidates(body, (address, at) => {
    const [to = '', ...part] = address.split('#')
    return places.has(at) ? replace({ address, to: decoded(to), part: decoded(part.join('#')), text: '', isPicture: places.get(at), withAddress: (other) => other }) : undefined
  })
}

export function exactLinksIn(body: string): Link[] {
  const links: Link[] = []
  relinkExact(body, (link) => void links.push({ ...link, withAddress: undefined }))
  return links
}
