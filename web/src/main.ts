import './style.css'
import { QueryClient, VueQueryPlugin } from '@tanstack/vue-query'
import { createPinia } from 'pinia'
import { createApp } from 'vue'
import { ApiError } from './api/problem'
import App from './App.vue'
import { createRuntime, runtimeKey } from './data/runtime'
import { keys } from './data/runtime/keys'
import { followLanguage } from './features/layout/language'
import { i18n } from './i18n'
import { preloadFirstNote } from './pages/note-page/preload'
import { createAppRouter } from './router'
import { registerServiceWorker } from './serviceWorker'

// The live socket keeps the data fresh, so age alone is no reason to fetch again.
const client = new QueryClient({
  defaultOptions: {
    queries: {
      staleTime: Infinity,
      networkMode: 'always',
      refetchOnWindowFocus: false,
      refetchOnReconnect: false,
      retry: mayPass,
      retryDelay: (count, err) => Math.max((err instanceof ApiError && err.retryAfter) || 0, Math.min(1_000 * 2 ** count, 30_000)),
    },
    mutations: { networkMode: 'always' },
  },
})
// Back finds all pages of search results again, also after a long read.
client.setQueryDefaults(keys.results, { gcTime: 3_600_000 })

/**
 * Whether to repeat a request. When the server is unreachable or the workspace is suspended, other
 * code waits for it. If the server asks for a delay, there are more attempts.
 */
function mayPass(count: number, err: Error): boolean {
  if (!(err instanceof ApiError) || !err.temporary || err.status === 0 || err.code === 'workspace-suspended') return false
  return count < (err.code === 'requests-limit-reached' ? 10 : 2)
}

const app = createApp(App)
app.config.errorHandler = (err) => reportError(err) // Vue would only log it
app.provide(runtimeKey, createRuntime())
app.use(createPinia())
app.use(VueQueryPlugin, { queryClient: client })
app.use(i18n)
const router = createAppRouter(app)
preloadFirstNote(router, client)
app.use(router)
void app.runWithContext(followLanguage).then(() => app.mount('#app'))

// Optional: without a service worker, the app only cannot start offline.
if (import.meta.env.PROD && 'serviceWorker' in navigator) {
  addEventListener('load', () => void registerServiceWorker().catch(() => undefined))
}
