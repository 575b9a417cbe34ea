// Word's styles of paragraphs. The converter knows only the names of the built-in headings.
import { attributeOf } from '../links'

/** The XML of a paragraph's own properties, or that of one of its styles. */
export interface Layer {
  style?: string
  properties: string
}

/** The value of the first such element. */
export const valueOf = (xml: string, element: string): string | undefined => new RegExp(`<w:${element} w:val="([^"]*)"`).exec(xml)?.[1]

export class Styles {
  private readonly byId: Map<string | undefined, string>

  constructor(xml: string) {
    this.byId = new Map(xml.split('<w:style ').slice(1).map((style) => [attributeOf(` ${style}`, 'w:styleId'), style.replace(/<w:pPrChange[^]*?<\/w:pPrChange>/g, '')]))
  }

  /** A paragraph's properties, then its style, then those that this is based on. */
  layersOf(properties: string): Layer[] {
    const layers: Layer[] = [{ properties }]
    const deepest = 20 // styles may be based on each other
    for (let style = valueOf(properties, 'pStyle'); style && layers.length < deepest; style = valueOf(layers.at(-1)!.properties, 'basedOn')) {
      layers.push({ style, properties: this.byId.get(style) ?? '' })
    }
    return layers
  }
}

/** The level of a heading, from 1 to 6; undefined for other paragraphs. Word's tenth outline level is body text. */
export function headingLevelOf(layers: Layer[]): number | undefined {
  for (const { style = '', properties } of layers) {
    const outline = valueOf(properties, 'outlineLvl')
    const level = outline ? Number(outline) + 1 : Number(/^heading ?(\d)$/i.exec(valueOf(properties, 'name') ?? style)?.[1])
    if (level) return level < 10 ? Math.min(level, 6) : undefined
  }
  return undefined
}
