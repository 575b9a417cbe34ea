import colours from '@/colours.css?inline'
import { saveFile } from '@/ui/file'
import { nameIn } from '../markdown/anchors'
import type { Words } from '../markdown/furnish'
import { namesOf, outlineOf } from '../markdown/headings'
import print from '../reader/print.css?inline'
import prose from '../markdown/prose.css?inline'
import { stillOf } from '../reader/still'
import { fileNameOf } from './download'
import page from './page.css?inline'

/** The file runs nothing and asks no server for anything, whatever is in the note. */
const policy = "default-src 'none'; img-src data:; style-src 'unsafe-inline'"

/** Saves a note as one file that shows it in any browser, and needs nothing else. */
export async function downloadHtml({ title, body }: { title: string; body: string }, t: Words): Promise<void> {
  const text = await stillOf(body, t)
  linkInside(text, body)
  const heading = document.createElement('h1')
  heading.dir = 'auto'
  heading.textContent = title
  const rules = colours + page + prose + print
  const head = [
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="viewport" content="width=device-width">',
    written(Object.assign(document.createElement('title'), { textContent: title })),
    `<style>${valuesIn(rules)}${rules}</style>`,
  ]
  const file = ['<!doctype html><html><head>', ...head, '</head><body>', title && written(heading), written(text), '</body></html>']
  saveFile(new Blob(file, { type: 'text/html' }), `${fileNameOf(title)}.html`)
}

const written = (element: Element) => new XMLSerializer().serializeToString(element)

/** Links to headings and footnotes work by ids there, and others by their whole address. */
function linkInside(text: HTMLElement, body: string): void {
  const headings = text.querySelectorAll(':is(h1, h2, h3, h4, h5, h6):not(:empty)')
  for (const [index, name] of namesOf(outlineOf(body)).entries()) headings[index]?.setAttribute('id', name)
  for (const place of text.querySelectorAll('[class^="place-"]')) place.id = place.className.slice('place-'.length)
  for (const link of text.querySelectorAll('a')) {
    const inside = link.getAttribute('href')?.startsWith('#')
    link.setAttribute('href', inside ? `#${encodeURIComponent(nameIn(link.hash))}` : link.href)
  }
}

/** The app's fonts and sizes that the rules name. */
function valuesIn(rules: string): string {
  const own = getComputedStyle(document.documentElement)
  const names = new Set(rules.match(/--(?:font-[a-z]+|text-(?:s|m|l|xl)\b)/g))
  return `:root{${[...names].map((name) => `${name}:${own.getPropertyValue(name)}`).join(';')}}`
}
