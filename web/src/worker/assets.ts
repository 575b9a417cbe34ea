// Keeps the app's files for use without a network. They are named by their content, so a kept one is
// never the wrong one.
import { precache, type PrecacheEntry } from 'workbox-precaching'
import { registerRoute } from 'workbox-routing'

declare const self: ServiceWorkerGlobalScope

const cacheName = 'nw-used'
const folder = new URL('assets/', location.href).href

const absolute = ({ url }: PrecacheEntry) => new URL(url, location.href).href
const withoutHash = (url: string) => url.replace(/-[\w-]{8}(?=\.\w+$)/, '')

/**
 * Downloads the files in assets at once. Those in its folders, such as languages, are kept when a page
 * reports that it has used them, or that pinned notes may need them.
 */
export function keepAssets(manifest: PrecacheEntry[]): void {
  const optional = manifest.map(absolute).filter((url) => url.includes('/', folder.length))
  precache(manifest.filter((entry) => !optional.includes(absolute(entry))))
  registerRoute(
    ({ url }) => url.href.startsWith(folder),
    async ({ request }) => (await caches.match(request)) ?? fetch(request),
  )
  self.addEventListener('message', (event) => {
    const { used } = event.data as { used: string[] | 'all code' }
    const isUsed = (url: string) => (used === 'all code' ? url.startsWith(`${folder}code/`) : used.includes(url))
    event.waitUntil(keep(optional.filter(isUsed)))
  })
  self.addEventListener('install', (event) => event.waitUntil(keepNewVersions(optional)))
  self.addEventListener('activate', (event) => event.waitUntil(deleteOthers(optional)))
}

async function keep(urls: string[]): Promise<void> {
  const cache = await caches.open(cacheName)
  for (const url of urls) {
    if (!(await cache.match(url))) await cache.add(url)
  }
}

/** The first start after an update may be offline, and needs the person's language. */
async function keepNewVersions(urls: string[]): Promise<void> {
  const cache = await caches.open(cacheName)
  const used = (await cache.keys()).map(({ url }) => withoutHash(url))
  await keep(urls.filter((url) => used.includes(withoutHash(url))))
}

async function deleteOthers(urls: string[]): Promise<void> {
  const cache = await caches.open(cacheName)
  for (const request of await cache.keys()) {
    if (!urls.includes(request.url)) await cache.delete(request)
  }
}
