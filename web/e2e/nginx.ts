// The whole program below a path of nginx, on a port of this machine.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { vi } from 'vitest'
import { reservePort } from './port'
import { startStack, type Stack } from './stack'

const program = resolve(import.meta.dirname, '../../.tools/nginx/nginx')

/** Starts the program with these settings below `path`, which nginx removes from requests or keeps. */
export async function startBelow(path: string, proxy: 'removes' | 'keeps', settings: Record<string, string> = {}): Promise<{ stack: Stack; stop: () => Promise<void> }> {
  const port = await reservePort()
  const url = `http://localhost:${port}${path}`
  const { stack, stop } = await startStack({ NOTEWORKS_SIGN_UP: 'open', ...settings, NOTEWORKS_URL: url })
  const folder = await mkdtemp(join(tmpdir(), 'noteworks-nginx-'))
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path ${folder}/${kind};`).join(' ')
  await writeFile(
    join(folder, 'nginx.conf'),
    `daemon off; pid ${folder}/pid; error_log stderr; events {}
    http { access_log off; ${temporary} server { listen 127.0.0.1:${port}; client_max_body_size 100k; location ${path}/ {
      proxy_pass ${new URL(stack.url).origin}${proxy === 'removes' ? '/' : ''};
      proxy_http_version 1.1; proxy_set_header Host $http_host; proxy_set_header X-Forwarded-For $remote_addr;
      proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection $http_connection;
    } } }`,
  )
  const nginx = spawn(program, ['-e', 'stderr', '-p', folder, '-c', join(folder, 'nginx.conf')], { stdio: ['ignore', 'inherit', 'inherit'] })
  await vi.waitFor(() => fetch(`${url}/`), { timeout: 20_000 })
  return {
    stack: { ...stack, url },
    stop: async () => {
      const gone = once(nginx, 'exit')
      nginx.kill()
      await gone
      await rm(folder, { recursive: true, force: true })
      await stop()
    },
  }
}
