import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'

/**
 * Returns a port of 127.0.0.1 for a program that starts later. An accepted connection occupies it, so
 * the system gives it to nobody else, while a server that names it can still listen there.
 */
export async function reservePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  connect(port, '127.0.0.1').unref()
  const [accepted] = (await once(server, 'connection')) as [Socket]
  accepted.unref()
  server.close()
  return port
}
