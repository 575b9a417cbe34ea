// @vitest-environment jsdom
import { expect, it, vi } from 'vitest'
import { createApp, h, ref } from 'vue'
import { ApiError } from '@/api/problem'
import { i18n } from '@/i18n'
import { runtimeKey, type Runtime } from '@/data/runtime'
import ForgottenPassword from './ForgottenPassword.vue'

function open(address: string, anonymous: (...args: unknown[]) => Promise<unknown>) {
  const email = ref(address)
  const host = document.createElement('div')
  createApp({ render: () => h(ForgottenPassword, { email: email.value }) }).use(i18n).provide(runtimeKey, { anonymous } as unknown as Runtime).mount(host)
  host.querySelector('button')!.click()
  return { host, email }
}

it('sends a link to the address of the form, and forgets the answer with another address', async () => {
  const send = vi.fn(() => Promise.resolve())
  const { host, email } = open(' ann@example.org ', send)
  await vi.waitFor(() => expect(host.textContent).toContain('is on its way'))
  expect(send).toHaveBeenCalledExactlyOnceWith('/api/v1/auth/send-password-reset', { method: 'POST', body: { email: 'ann@example.org' } })
  email.value = 'bob@example.org'
  await vi.waitFor(() => expect(host.textContent).not.toContain('is on its way'))
})

it('asks for an address without one', async () => {
  const send = vi.fn()
  const { host } = open('', send)
  await vi.waitFor(() => expect(host.textContent).toContain('Enter your e-mail address'))
  expect(send).not.toHaveBeenCalled()
})

it('says that there were too many attempts', async () => {
  const { host } = open('ann@example.org', () => Promise.reject(new ApiError(429, 'rate-limited', '', 't')))
  await vi.waitFor(() => expect(host.textContent).toContain('Too many attempts'))
})
