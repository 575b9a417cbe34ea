// A peer with its defaults, which stores in PostgreSQL: node server.mjs sharedb|hocuspocus PORT DATABASE_URL
// It prints a line when it listens.
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import pg from 'pg'
import { WebSocketServer } from 'ws'

const require = createRequire(import.meta.url)
const [kind, port, connectionString] = process.argv.slice(2)
const pool = new pg.Pool({ connectionString })
const at = { host: '127.0.0.1', port: Number(port) }

if (kind === 'sharedb') {
  await pool.query(readFileSync(require.resolve('sharedb-postgres/structure.sql'), 'utf8')).catch(() => {}) // it fails after a restart
  const [ShareDB, Database, Stream, { type }] = ['sharedb', 'sharedb-postgres', '@teamwork/websocket-json-stream', 'ot-text-unicode'].map(require)
  ShareDB.types.register(type)
  const backend = new ShareDB({ db: new Database({ connectionString }) })
  await new Promise((listens) => new WebSocketServer(at, listens).on('connection', (socket) => backend.listen(new Stream(socket))))
} else {
  const [{ Server }, { Database }] = await Promise.all([import('@hocuspocus/server'), import('@hocuspocus/extension-database')])
  await pool.query('create table if not exists documents (name text primary key, state bytea)')
  const database = new Database({
    fetch: async ({ documentName }) => (await pool.query('select state from documents where name = $1', [documentName])).rows[0]?.state ?? null,
    store: ({ documentName, state }) => pool.query('insert into documents values ($1, $2) on conflict (name) do update set state = $2', [documentName, state]),
  })
  await new Server({ address: at.host, port: at.port, quiet: true, extensions: [database] }).listen()
}
console.log('listening')
