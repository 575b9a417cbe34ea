// Lets the app start without a network, and shows notifications while it is closed. Pages come from the
// server; the copy of the last one is used when the server does not answer. Pages of public links and sites
// are never kept.
import type { PrecacheEntry } from 'workbox-precaching'
import { NavigationRoute, registerRoute } from 'workbox-routing'
import { NetworkFirst } from 'workbox-strategies'
import { keepAssets } from './assets'

declare const self: ServiceWorkerGlobalScope & { __WB_MANIFEST: PrecacheEntry[] }

/** Where the app is. */
const { pathname: base } = new URL('.', location.href)

/** Seconds after which a kept page is used instead of waiting for the server. */
const networkTimeoutSeconds = 10

/** All pages are the same file. */
const pages = (key: string) =>
  new NetworkFirst({
    cacheName: 'nw-pages',
    networkTimeoutSeconds,
    plugins: [
      {
        cacheKeyWillBeUsed: () => Promise.resolve(key),
        // A proxy in front of a server that is down responds with an error.
        fetchDidSucceed: async ({ response }) =>
          (response.status >= 502 && (await caches.match(key, { cacheName: 'nw-pages' }))) || response,
        cacheWillUpdate: ({ response }) => Promise.resolve(response.ok && !response.redirected ? response : null),
      },
    ],
  })

keepAssets(self.__WB_MANIFEST)
registerRoute(({ url }) => url.pathname === `${base}icon.svg`, pages(`${base}icon.svg`))
registerRoute(new NavigationRoute(pages(base), { denylist: [new RegExp(`^${base}(?:(?:api|p|s)/|robots\\.txt)`)] }))

self.addEventListener('install', (event) => {
  void self.skipWaiting()
  event.waitUntil(bypassFiles(event).catch(() => undefined)) // it only saves memory
  // The first visit has loaded these before this worker existed. If it fails, the next visit keeps them.
  const kept = [base, `${base}icon.svg`].map((request) => pages(request).handle({ event, request }))
  event.waitUntil(Promise.allSettled(kept))
})
self.addEventListener('activate', (event) => event.waitUntil(Promise.all([self.clients.claim(), caches.delete('nw-shell-1')])))

self.addEventListener('push', (event) => {
  const { id, text } = event.data!.json() as { id: string; text: string }
  event.waitUntil(show(id, text))
})

/** Not all browsers have it. */
type Routing = ExtendableEvent & { addRoutes?(routes: object[]): Promise<void> }

/** Sends files past this worker. It would hold each one in memory, since it hardly ever collects garbage. */
async function bypassFiles(event: Routing) {
  await event.addRoutes?.(['notes/*/files', 'files/*'].map((path) => ({ condition: { urlPattern: { pathname: `${base}api/v1/${path}` } }, source: 'network' })))
}

/** A page that somebody looks at says it itself. But Apple ends a subscription after three messages that show nothing. */
async function show(id: string, text: string) {
  const open = await self.clients.matchAll({ type: 'window' })
  const { endpoint = '' } = (await self.registration.pushManager.getSubscription()) ?? {}
  if (open.some((page) => page.focused) && !/^https:\/\/[^/]*\.push\.apple\.com\//.test(endpoint)) return
  await self.registration.showNotification(text, { tag: id, icon: `${base}icon-192.png`, data: id })
}

self.addEventListener('notificationclick', (event) => {
  event.notification.close()
  event.waitUntil(follow(event.notification.data as string))
})

async function follow(id: string) {
  const [page] = await self.clients.matchAll({ type: 'window' })
  if (!page) return void (await self.clients.openWindow(`${base}inbox?open=${id}`))
  await page.focus()
  page.postMessage({ open: id })
}
