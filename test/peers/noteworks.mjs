// A client of Noteworks, by its public API.
import { setTimeout as sleep } from 'node:timers/promises'
import { ChangeSet, Text } from '@codemirror/state'
import { Pool } from 'undici'
import WebSocket from 'ws'

const accounts = 20

export function noteworks(url) {
  const pool = new Pool(url)
  const people = []

  async function ask(token, method, path, body, headers) {
    headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }), ...headers }
    const answer = await pool.request({ method, path: `/api/v1${path}`, headers, body: body && JSON.stringify(body) })
    const text = await answer.body.text()
    if (answer.statusCode >= 300) throw Object.assign(new Error(`${method} ${path}: ${answer.statusCode} ${text}`), { status: answer.statusCode })
    return text && JSON.parse(text)
  }

  const person = async (i) => (people[i] ??= await ask('', 'POST', '/auth/register', { name: `P${i}`, email: `p${i}@example.org`, password: `quiet ${i} writes a lot` }))

  /** Calls changed with each change of a note. */
  function watch(token, id, options, changed) {
    const socket = new WebSocket(`${url.replace('http', 'ws')}/api/v1/live`)
    socket.on('open', () => socket.send(JSON.stringify({ type: 'auth', token, ...options })))
    return new Promise((ready, failed) =>
      socket.on('error', failed).on('message', (message) => {
        const { type, event, data } = JSON.parse(message)
        if (type === 'ready') ready(socket)
        if (event === 'note.v1.NoteChanged' && (!id || data.noteId === id)) changed(data)
      }),
    )
  }

  return {
    /** Returns what open needs to know of a new note that so many people may edit. */
    async create(n, body, each) {
      const team = []
      for (let i = 0; i < each; i++) team.push(await person((n * each + i) % accounts))
      const { id } = await ask(team[0].accessToken, 'POST', '/notes', { title: `Note ${n}`, body })
      for (const { user } of team.slice(1, accounts)) await ask(team[0].accessToken, 'PUT', `/notes/${id}/shares/${user.id}`, { role: 'editor' })
      return { id, tokens: team.map(({ accessToken }) => accessToken) }
    },
    /** Returns the editor of the note's i-th person. heard gets what others insert. */
    async open({ id, tokens }, i, heard) {
      const changes = `/notes/${id}/changes`
      const post = (edit) => ask(tokens[i], 'POST', changes, edit, { prefer: 'return=minimal' }).catch((err) => (!err.status || err.status === 503 ? sleep(200).then(() => post(edit)) : Promise.reject(err)))
      const editor = new Editor(await ask(tokens[i], 'GET', `/notes/${id}`), i, post, heard)
      const socket = await watch(tokens[i], id, { brief: true }, async (version) => {
        if (version.edits && editor.receive(version)) return
        for (const missed of (await ask(tokens[i], 'GET', `${changes}?since=${editor.version}`)).versions) editor.receive(missed)
      })
      socket.send(JSON.stringify({ type: 'viewing', note: id }))
      return editor
    },
  }
}

/** One person's text. One edit is under way at a time; what they type meanwhile waits. */
class Editor {
  constructor({ version, body }, name, post, heard) {
    Object.assign(this, { version, name, post, heard, doc: Text.of(body.split('\n')) })
  }

  length = () => this.doc.length
  text = () => this.doc.toString()

  insert(from, insert) {
    const change = ChangeSet.of({ from, insert }, this.doc.length)
    this.doc = change.apply(this.doc)
    this.waiting = this.waiting?.compose(change) ?? change
    this.send()
  }

  send() {
    if (this.sent || !this.waiting) return
    ;[this.sent, this.waiting, this.key] = [this.waiting, undefined, `${this.name}/${this.version}`]
    this.post({ version: this.version, change: this.sent.toJSON(), key: this.key })
  }

  /** Returns false if versions before this one are missing. */
  receive({ version, edits }) {
    if (version !== this.version + 1) return version <= this.version
    this.version = version
    for (const { key, change } of edits) {
      if (key === this.key) this.sent = undefined
      else this.apply(ChangeSet.fromJSON(change))
    }
    this.send()
    return true
  }

  apply(theirs) {
    for (const own of ['sent', 'waiting']) if (this[own]) [this[own], theirs] = [this[own].map(theirs), theirs.map(this[own], true)]
    this.doc = theirs.apply(this.doc)
    theirs.iterChanges((_, __, ___, ____, inserted) => this.heard(inserted.toString()))
  }
}
