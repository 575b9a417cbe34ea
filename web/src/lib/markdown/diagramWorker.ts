// Draws diagrams beside the page, which a large one would hold up. Only `diagrams.ts` talks to it.
import mermaid, { MermaidError } from 'mermaid'

/** A drawn diagram, or why there is none. */
export type Drawing = { svg: string; width: number; height: number; words: string } | { problem: 'wrong' | 'unknown' | 'large'; line: number; why: string }

/** In characters. Browsers need a second to show so large an image, and nobody can read it. */
const maxOutputLength = 400_000

mermaid.initialize({ theme: 'default', themeVariables: { dropShadow: 'none' }, securityLevel: 'strict', limits: { maxOutputLength } })

/** In the dark, a drawing has the opposite colours. Browsers tell an image the scheme of the page around it. */
const dark = '<style>@media (prefers-color-scheme: dark) { :root { filter: invert(1) hue-rotate(180deg) } }</style>'

/** What is written in a drawing, for people who do not see it. */
function wordsOf(svg: string): string {
  const texts = [...svg.matchAll(/<(title|desc|text)\b[^>]*>(.*?)<\/\1>/gs)].map(([, , content]) => content!.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ').trim())
  return texts.filter(Boolean).join(', ').replace(/&(lt|gt|quot|apos|amp);/g, (_, name: keyof typeof entities) => entities[name])
}
const entities = { lt: '<', gt: '>', quot: '"', apos: "'", amp: '&' }

async function draw(source: string): Promise<Drawing | undefined> {
  try {
    const { svg, width, height } = await mermaid.render('diagram', source)
    return { svg: svg.replace(/<\/svg>\s*$/, `${dark}</svg>`), width, height, words: wordsOf(svg) }
  } catch (err) {
    if (!(err instanceof MermaidError) || err.code === 'INTERNAL') return undefined // a part could not be fetched
    const problem = err.code === 'LIMIT' ? 'large' : err.code === 'UNSUPPORTED_DIAGRAM' ? 'unknown' : 'wrong'
    return { problem, line: err.line, why: err.shortMessage }
  }
}

addEventListener('message', async ({ data }: MessageEvent<string>) => postMessage(await draw(data)))
