import colours from '@/colours.css?inline'
import prose from '@/lib/markdown/prose.css?inline'
import chapters from '../reader/document.css?inline'
import print from '../reader/print.css?inline'
import { languageOf } from './language'
import page from './page.css?inline'

/** The file runs nothing and asks no server for anything, whatever is in the note. */
const policy = "default-src 'none'; img-src data:; style-src 'unsafe-inline'"

/** Makes the result of `sectionsOf` one file that any browser shows and that needs nothing else. */
export async function htmlFileOf(title: string, sections: HTMLElement[]): Promise<Blob> {
  const rules = colours + page + prose + chapters + print
  const head = [
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="viewport" content="width=device-width">',
    written(Object.assign(document.createElement('title'), { textContent: title })),
    `<style>${valuesIn(rules)}${rules}</style>`,
  ]
  const start = `<!doctype html><html lang="${await languageOf(sections)}"><head>`
  const file = [start, ...head, '</head><body>', ...sections.map(written), '</body></html>']
  return new Blob(file, { type: 'text/html' })
}

const written = (element: Element) => new XMLSerializer().serializeToString(element)

/** The app's fonts and sizes that the rules name. */
function valuesIn(rules: string): string {
  const own = getComputedStyle(document.documentElement)
  const names = new Set(rules.match(/--(?:font-[a-z]+|text-(?:s|m|l|xl)\b)/g))
  return `:root{${[...names].map((name) => `${name}:${own.getPropertyValue(name)}`).join(';')}}`
}
