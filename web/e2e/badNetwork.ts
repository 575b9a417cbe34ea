// A proxy in front of the stack, on which a test makes the network slow, deaf or broken.
import { once } from 'node:events'
import { connect, createServer, type AddressInfo, type Socket } from 'node:net'

/** `deaf`: requests arrive, answers do not. `stalled`: everything arrives when the condition ends. */
export type Condition = 'good' | 'slow' | 'stalled' | 'deaf' | 'down'

export interface BadNetwork {
  url: string
  becomes(condition: Condition): void
  close(): void
}

export async function badNetwork(to: string): Promise<BadNetwork> {
  const target = new URL(to)
  const open = new Set<Socket>()
  let now: Condition = 'good'
  const stalled: (() => void)[] = []
  const cut = () => open.forEach((socket) => socket.destroy())

  function carry(from: Socket, into: Socket, answers: boolean): void {
    open.add(from)
    from.on('data', (data) => {
      if (now === 'deaf' && answers) return
      if (now === 'stalled') return void stalled.push(() => into.write(data))
      if (now !== 'slow') return void into.write(data)
      from.pause()
      setTimeout(() => into.write(data, () => from.resume()), 300)
    })
    from.on('error', () => from.destroy())
    from.on('close', () => {
      open.delete(from)
      if (now === 'stalled') stalled.push(() => into.end())
      else into.end()
    })
  }

  const server = createServer((browser) => {
    if (now === 'down') return void browser.destroy()
    const stack = connect(Number(target.port), target.hostname)
    carry(browser, stack, false)
    carry(stack, browser, true)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://localhost:${(server.address() as AddressInfo).port}`,
    becomes(condition) {
      if (now === 'deaf' || condition === 'down') cut() // a connection that has lost bytes cannot go on
      now = condition
      if (now !== 'stalled') stalled.splice(0).forEach((deliver) => deliver())
    },
    close() {
      cut()
      server.close()
    },
  }
}
