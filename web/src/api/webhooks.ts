import type { DeliveryList, Webhook, WebhookDraft, WebhookList } from './gen/note'
import type { Send } from './http'

const all = '/api/v1/webhooks'
const at = (id: string) => `${all}/${encodeURIComponent(id)}`

/** The REST API for webhooks. */
export function webhooksApi(send: Send) {
  return {
    list: (signal?: AbortSignal) => send<WebhookList>(all, { signal }),
    create: (draft: WebhookDraft) => send<Webhook>(all, { method: 'POST', body: draft }),
    remove: (id: string) => send<void>(at(id), { method: 'DELETE' }),
    deliveries: (id: string, signal?: AbortSignal) => send<DeliveryList>(`${at(id)}/deliveries`, { signal }).then(({ items }) => items),
    sendAgain: (id: string, delivery: string) => send<void>(`${at(id)}/deliveries/${encodeURIComponent(delivery)}/send`, { method: 'POST' }),
  }
}
