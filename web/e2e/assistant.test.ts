import { ChangeSet, Text } from '@codemirror/state'
import { expect, it } from 'vitest'
import { api } from './api'
import { connect } from './mcp'
import { eventually, newAccount, stack, sharedBrowser } from './world'

const { signedUp } = sharedBrowser({ worker: false })

interface Read {
  body: string
  version: number
}

/** Somebody who types letters at the end of their own line, each from the version that they have just read. */
async function typist(note: string, line: string, goesOn: () => Promise<boolean>, token: string): Promise<string> {
  let typed = ''
  while (await goesOn()) {
    const { body, version } = await api<Read>(token, 'GET', `notes/${note}`)
    const insert = 'abcdefghijklmnopqrstuvwxyz'[typed.length % 26]!
    const change = ChangeSet.of({ from: body.indexOf('\n', body.indexOf(line)), insert }, Text.of(body.split('\n')).length)
    await api(token, 'POST', `notes/${note}/changes`, { version, change: change.toJSON() as unknown, key: `${line.trim()}${typed.length}` })
    typed += insert
  }
  return line + typed
}

it('an assistant edits and suggests while 20 people type, nothing is lost, and a person accepts', async () => {
  const ann = await signedUp('Ann')
  const title = `Launch ${Date.now()}`
  const lines = Array.from({ length: 20 }, (_, n) => `P${n}: `)
  await ann.writes(title, ['We launch on Monday in room 0.', ...lines, 'End'].join('\n'))
  const id = /\/n\/([0-9a-f-]{36})/.exec(ann.page.url())![1]!

  await ann.page.goto('./settings/account/apps')
  const address = await ann.page.getByRole('region', { name: 'API tokens' }).getByRole('code').innerText()
  await ann.page.getByRole('button', { name: 'Create token' }).click()
  const dialog = ann.page.getByRole('dialog')
  await dialog.getByLabel('Name').fill('Assistant')
  await dialog.getByLabel('Permission').selectOption('write')
  await dialog.getByLabel('Notes', { exact: true }).selectOption({ label: `Only “${title}” and the notes below` })
  await dialog.getByLabel('Cannot share or publish').check()
  await ann.page.setViewportSize({ width: 375, height: 740 })
  await ann.expectAccessibleInLightAndDark('token-limits')
  await ann.page.setViewportSize({ width: 1440, height: 900 })
  await dialog.getByRole('button', { name: 'Create token' }).click()
  const call = await connect(address, await dialog.getByRole('textbox', { name: 'API token' }).inputValue())
  await ann.closesDialog()
  await ann.page.locator('[data-test=token]').filter({ hasText: `${title}” and the notes below · Cannot share` }).waitFor()
  await ann.screenshot('tokens')
  expect(address).toBe(`${stack().url}/mcp`)
  expect((await call<{ notes: unknown[] }>('list_notes', {})).notes).toHaveLength(1)

  const signIn = async (how: string, body: object) => await api<{ accessToken: string; user: { id: string } }>('', 'POST', `auth/${how}`, body)
  const own = (await signIn('login', { email: ann.account.email, password: ann.account.password })).accessToken
  const tokens: string[] = []
  while (tokens.length < lines.length) {
    const { accessToken, user } = await signIn('register', newAccount('Typist'))
    await api(own, 'PUT', `notes/${id}/shares/${user.id}`, { role: 'editor' })
    tokens.push(accessToken)
  }
  const first = await api<Read>(own, 'GET', `notes/${id}`)
  for (const words of ['launch', 'P7', 'End']) {
    const from = first.body.indexOf(words)
    await api(tokens[0]!, 'POST', `notes/${id}/threads`, { body: 'Hm', anchor: { version: first.version, from, to: from + words.length } })
  }
  await ann.page.goto(`./n/${id}`)
  await ann.body.waitFor()
  await call('append_to_note', { id, text: 'Bye' })
  await ann.page.getByText(`Edited by ${ann.account.name}’s assistant`).waitFor()

  let goesOn = true
  /** They type as fast as Ann's browser draws, with some frames to spare, so that a busy machine slows all down alike. */
  async function paced() {
    await ann.page.evaluate(async () => {
      for (let i = 0; i < 8; i++) await new Promise(requestAnimationFrame)
    })
    return goesOn
  }
  const typing = Promise.all(lines.map((line, n) => typist(id, line, paced, tokens[n]!)))
  try {
    const named = ann.page.locator('.nw-cursor').filter({ hasText: `${ann.account.name}’s assistant` }).waitFor({ state: 'attached' })
    for (let room = 0; room < 10; room++) {
      const { version } = await call<Read>('read_note', { id })
      await eventually(async () => expect((await call<Read>('read_note', { id })).version).toBeGreaterThan(version)) // others were faster
      await call('edit_note', { id, version, edits: [{ old: `launch on Monday in room ${room}.`, new: `launch on Monday in room ${room + 1}.` }] })
    }
    await named
    const { version } = await call<Read>('read_note', { id })
    await call('suggest_edit', { id, version, edits: [{ old: 'on Monday', new: 'on Friday' }], comment: 'Monday is a holiday.' })
    await ann.page.getByRole('button', { name: /^Comments/ }).click()
    const suggestion = ann.page.locator('[data-test=thread]').filter({ hasText: `${ann.account.name}’s assistant` })
    await suggestion.waitFor()
    await ann.screenshot('assistant')
    await suggestion.getByRole('button', { name: 'Accept' }).click()
    await eventually(async () => expect(await ann.text()).toContain('on Friday'))
  } finally {
    goesOn = false
  }

  const text = ['We launch on Friday in room 10.', ...(await typing), 'End', '', 'Bye'].join('\n')
  expect((await call<Read>('read_note', { id })).body).toBe(text)
  await eventually(async () => expect(await ann.text()).toBe(text))
  const threads = await api<{ items: { anchor: { from: number; to: number } }[] }>(own, 'GET', `notes/${id}/threads`)
  expect(threads.items.map(({ anchor }) => text.slice(anchor.from, anchor.to))).toEqual(['launch', 'P7', 'End', 'on Friday'])
  await ann.page.getByRole('tab', { name: 'History' }).click()
  await ann.page.getByText(`${ann.account.name}’s assistant and ${ann.account.name}`).waitFor()
})
