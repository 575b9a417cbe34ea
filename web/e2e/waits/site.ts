import { shortId } from '../../src/api/shortId'
import type { Features, Input } from './input'
import type { Screen } from './screen'
import { timed } from './time'

type In = Input & { visitor: Screen }

const get =
  (name: string) =>
  ({ url }: In) =>
    timed(async () => {
      const response = await fetch(`${url}/s/handbook/${name}`)
      if (!response.ok) throw new Error(`${name}: ${response.status}`)
      await response.text()
    })

export const site: Features<In> = {
  'first page': ({ visitor }) => visitor.opens('./s/handbook/', '.site-children'),
  'read a note': ({ visitor, note }) => visitor.opens(`./s/handbook/${shortId(note)}`, '.prose'),
  async search({ visitor, queries }, round) {
    await visitor.page.keyboard.press('ControlOrMeta+k')
    await visitor.page.getByRole('searchbox').fill('')
    const wait = await visitor.searches(queries[round]!, (_, body) => body.includes(`"${queries[round]}"`))
    await visitor.page.reload()
    return wait
  },
  'sitemap.xml': get('sitemap.xml'),
  'llms.txt': get('llms.txt'),
}
