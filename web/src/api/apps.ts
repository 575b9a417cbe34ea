import type { AppConsent, AppList, AppQuestion, AppRedirect } from './gen/user'
import type { Send } from './http'

const apps = '/api/v1/me/apps'

/** The REST API for apps that are connected by OAuth. One ends like an API token. */
export function appsApi(send: Send) {
  return {
    list: (signal?: AbortSignal) => send<AppList>(apps, { signal }),
    question: (request: string) => send<AppQuestion>(`${apps}/request`, { method: 'POST', body: { request } }),
    connect: (consent: AppConsent) => send<AppRedirect>(apps, { method: 'POST', body: consent }),
    allow: (allowed: boolean) => send<void>('/api/v1/connected-apps', { method: 'PUT', body: { rule: allowed ? 'allowed' : 'forbidden' } }),
  }
}
