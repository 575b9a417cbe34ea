// Which addresses can be shown in a frame. The gateway lists the hosts, in the page and in its content security policy.
import { isAddress } from './render'

/** The addresses that people copy, without "https://" and "www.", and those of their frames. */
const providers: [RegExp, (found: string[], link: URL) => string][] = [
  [/^(?:youtu\.be|youtube\.com\/(?:embed|live|shorts))\/([\w-]+)/, ([, id], link) => youtube(id!, link)],
  [/^(?:m\.)?youtube\.com\/watch\?(?:.*&)?v=([\w-]+)/, ([, id], link) => youtube(id!, link)],
  [/^(?:m\.)?youtube\.com\/playlist\?/, (_, link) => youtube('videoseries', link)],
  [
    /^vimeo\.com\/(?:channels\/\w+\/)?(\d+)(?:\/(\w+))?/,
    ([, id, key], { hash }) => `player.vimeo.com/video/${id}?dnt=1${key ? `&h=${key}` : ''}${hash}`,
  ],
  [/^loom\.com\/(?:share|embed)\/(?:[\w-]*-)?(\w+)/, ([, id], { search }) => `www.loom.com/embed/${id}${search}`],
  [/^figma\.com\/((?:board|deck|design|file|proto|slides)\/[^?#]+)/, ([, path], link) => figma(path!, link)],
  [/^miro\.com\/app\/board\/([^/?#]+)/, ([, id], { search }) => `miro.com/app/live-embed/${id}/${search}`],
  [/^(docs\.google\.com\/presentation\/d\/e\/[\w-]+)\/pub/, ([, deck], { search }) => `${deck}/embed${search}`],
  [
    /^((?:docs|drive)\.google\.com\/(?:document|file|presentation|spreadsheets))(?:\/u\/\d+)?\/d\/([\w-]{2,})/,
    ([, place, id], { search, hash }) => `${place}/d/${id}/preview${search}${hash}`,
  ],
]

/** On these, other pages refuse to be in a frame. */
const providerSites = /^(?:www\.loom\.com|www\.figma\.com|miro\.com|drive\.google\.com)$/

function youtube(id: string, { searchParams: query, hash }: URL): string {
  const time = query.get('t') ?? new URLSearchParams(hash.slice(1)).get('t') ?? ''
  const [, hours = 0, minutes = 0, seconds = 0] = /^(?:(\d+)h)?(?:(\d+)m)?(\d+)?/.exec(time)!
  const start = (Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)
  for (const name of ['v', 't', 'si']) query.delete(name) // "si" tells who has shared it
  if (start) query.set('start', String(start))
  return `www.youtube-nocookie.com/embed/${id}?${query}`.replace(/\?$/, '')
}

function figma(path: string, { searchParams: query }: URL): string {
  query.set('embed-host', 'noteworks')
  return `embed.figma.com/${path.replace(/^file/, 'design')}?${query}`
}

const listedHosts = () => document.querySelector<HTMLMetaElement>('meta[name=embed-hosts]')?.content.split(' ') ?? []

/** The address of the frame that shows a link, if its host is admitted. */
export function frameFor(address: string, hosts = listedHosts()): URL | undefined {
  const link = /^https:/i.test(address) && isAddress(address) && new URL(address)
  if (!link || link.username || link.password) return undefined
  const short = link.href.replace(/^https:\/\/(?:www\.)?/, '')
  const [pattern, make] = providers.find(([one]) => one.test(short)) ?? []
  if (!pattern && providerSites.test(link.host)) return undefined
  const frame = pattern ? new URL(`https://${make!(pattern.exec(short)!, link)}`) : link
  return hosts.includes(frame.host) && frame.origin !== location.origin ? frame : undefined
}
