// Drives Firefox and WebKit as their makers ship them, by the W3C protocol. Playwright needs builds of its own.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, writeFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { reservePort } from './port'
import { eventually, screenshots } from './world'

const geckodriver = resolve(import.meta.dirname, '../../.tools/geckodriver/geckodriver')

const engines = {
  Firefox: { command: (port: number) => [geckodriver, '--port', `${port}`], capabilities: { 'moz:firefoxOptions': { args: ['-headless'], prefs: { 'intl.accept_languages': 'en' } } } },
  WebKit: { command: (port: number) => ['xvfb-run', '--auto-servernum', '--server-args=-screen 0 1440x900x24', 'WebKitWebDriver', `--port=${port}`], capabilities: {} },
}
export type Engine = keyof typeof engines

/** Keys that are no characters. */
export const keys = {
  control: '\ue009',
  shift: '\ue008',
  release: '\ue000',
  backspace: '\ue003',
  enter: '\ue007',
  escape: '\ue00c',
  end: '\ue010',
  home: '\ue011',
  left: '\ue012',
  right: '\ue014',
  down: '\ue015',
  delete: '\ue017',
}

/** Starts a browser. Elements are found by XPath, and are waited for. */
export async function drive(engine: Engine) {
  const port = await reservePort()
  const [program, ...args] = engines[engine].command(port)
  const driver = spawn(program!, args, { stdio: 'ignore', detached: true })
  await once(driver, 'spawn')
  const stop = () => void process.kill(-driver.pid!)

  async function call<T>(method: string, path: string, body?: object): Promise<T> {
    const answer = await fetch(`http://127.0.0.1:${port}${path}`, { method, headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) })
    const { value } = (await answer.json()) as { value: T }
    if (!answer.ok) throw new Error(`${engine}, ${path} ${JSON.stringify(body)}: ${JSON.stringify(value)}`)
    return value
  }
  let session: string
  try {
    await eventually(() => call('GET', '/status'))
    const capabilities = { alwaysMatch: { timeouts: { implicit: 20_000 }, ...engines[engine].capabilities } }
    session = `/session/${(await call<{ sessionId: string }>('POST', '/session', { capabilities })).sessionId}`
    await call('POST', `${session}/window/rect`, { width: 1400, height: 880 })
  } catch (err) {
    stop()
    throw err
  }
  const find = async (path: string) => `${session}/element/${Object.values(await call<object>('POST', `${session}/element`, { using: 'xpath', value: path }))[0]}`

  return {
    find,
    open: (url: string) => call('POST', `${session}/url`, { url }),
    /** Tries again if the element is drawn anew at that moment. */
    click: (path: string) => eventually(async () => call('POST', `${await find(path)}/click`, {})),
    /** Types where the cursor is. The keys `control` and `shift` stay down until `release`. */
    type(text: string) {
      const held: string[] = []
      const actions = [...text].flatMap((value) => {
        if (value === keys.release) return held.splice(0).map((value) => ({ type: 'keyUp', value }))
        if (value !== keys.control && value !== keys.shift) return ['keyDown', 'keyUp'].map((type) => ({ type, value }))
        held.push(value)
        return { type: 'keyDown', value }
      })
      return call('POST', `${session}/actions`, { actions: [{ type: 'key', id: 'keyboard', actions }] })
    },
    reload: () => call('POST', `${session}/refresh`, {}),
    /** The protocol cannot answer the system's dialog, so the file goes to the input beside the button. */
    async choosesFile(button: string, file: string) {
      await call('POST', `${await find(`${button}/..//input[@type="file"]`)}/value`, { text: file })
    },
    reads: <T>(expression: string) =>
      call<T>('POST', `${session}/execute/sync`, { script: `return ${expression}`, args: [] }),
    async screenshot(name: string) {
      await mkdir(screenshots, { recursive: true })
      const picture = Buffer.from(await call<string>('GET', `${session}/screenshot`), 'base64')
      await writeFile(resolve(screenshots, `${engine}-${name}.png`), picture)
    },
    close: () => call('DELETE', session).finally(stop),
  }
}
