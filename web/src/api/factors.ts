import type { Credentials, FactorList, FactorOffer, NewFactor, RecoveryCodes } from './gen/user'
import type { Send } from './http'

/** A code, or the answer of a passkey. */
export type FactorProof = Pick<Credentials, 'factorCode' | 'passkey'>

const factors = '/api/v1/me/factors'

/** The REST API for second factors. */
export function factorsApi(send: Send) {
  const confirmed = <T>(path: string, currentPassword: string) => send<T>(path, { method: 'POST', body: { currentPassword } })
  return {
    list: (signal?: AbortSignal) => send<FactorList>(factors, { signal }),
    offer: (password: string) => confirmed<FactorOffer>(`${factors}/offer`, password),
    add: (factor: NewFactor) => send<RecoveryCodes>(factors, { method: 'POST', body: factor }),
    remove: (id: string, password: string) => confirmed<void>(`${factors}/${encodeURIComponent(id)}/remove`, password),
    renewRecoveryCodes: (password: string) => confirmed<RecoveryCodes>('/api/v1/me/recovery-codes', password),
    require: (required: boolean) => send<void>('/api/v1/second-factor', { method: 'PUT', body: { rule: required ? 'required' : 'optional' } }),
  }
}
