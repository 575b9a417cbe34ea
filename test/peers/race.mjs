// Does the same to Noteworks or a peer, and prints the result as JSON: node race.mjs TASK
// TASK is JSON with `what` (a function of `tasks`), `engine`, `url`, and `pids`: the server's process first.
import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { noteworks } from './noteworks.mjs'
import { hocuspocus, sharedb } from './peers.mjs'

const task = JSON.parse(process.argv[2])
const server = { noteworks, sharedb, hocuspocus }[task.engine](task.url)
const body = 'Some words that a team has written before today.\n'.repeat(80)
const warmUp = 4000
const during = task.seconds * 1000
/** Each person types a letter of their own, so its count says which one has come. */
const firstLetter = 0x4e00
const times = (n, make) => Array.from({ length: n }, (_, i) => make(i))

/** CPU seconds and proportional memory of the processes and all below them. */
function usage() {
  const read = (pid, file) => {
    try {
      return readFileSync(`/proc/${pid}/${file}`, 'utf8')
    } catch {
      return '' // it has ended
    }
  }
  const all = readdirSync('/proc').map(Number).filter(Boolean).map((pid) => ({ pid, stat: read(pid, 'stat').replace(/^.*\) /, '').split(' ').map(Number) }))
  const ours = new Set(task.pids)
  let [cpu, mb] = [0, 0]
  for (const parent of ours) for (const { pid, stat } of all) if (stat[1] === parent) ours.add(pid)
  for (const { pid, stat } of all.filter(({ pid }) => ours.has(pid))) {
    cpu += (stat[11] + stat[12] + stat[13] + stat[14]) / 100
    mb += Number(/^Pss:\s+(\d+)/m.exec(read(pid, 'smaps_rollup'))?.[1] ?? 0) / 1024
  }
  return { cpu, mb }
}

/** The CPU seconds that the machine has used, or that its host has taken from it. */
function machineCPU() {
  const [user, nice, system, , , , , stolen] = readFileSync('/proc/stat', 'utf8').split(/\s+/).slice(1).map(Number)
  return (user + nice + system + stolen) / 100
}

/** Begins to watch what falsifies a result: how busy the clients are, and how much of a core others use, in percent. */
function watchLoad() {
  const othersCPU = () => machineCPU() - usage().cpu - (process.cpuUsage().user + process.cpuUsage().system) / 1e6
  const [others, loop] = [othersCPU(), performance.eventLoopUtilization()]
  return () => ({
    clients: 100 * performance.eventLoopUtilization(loop).utilization,
    others: (100 * (othersCPU() - others)) / task.seconds,
  })
}

/** Opens the notes. heard gets the time at which each letter was due that reaches another person. */
async function openRooms(heard) {
  const rooms = []
  for (let n = 0; n < task.notes; n++) {
    const room = { note: await server.create(n, body, task.each), due: times(task.each, () => []), seen: times(task.each, () => 0), editors: [] }
    for (let i = 0; i < task.each; i++) {
      const seen = times(task.each, () => 0)
      const editor = await server.open(room.note, i, (text) => {
        for (const by of [...text].map((letter) => letter.charCodeAt(0) - firstLetter).filter((by) => by >= 0)) {
          heard(room.due[by][seen[by]++])
          room.seen[by] = Math.max(room.seen[by], seen[by])
        }
      })
      room.editors.push(editor)
    }
    rooms.push(room)
  }
  await sleep(1500)
  return rooms
}

/** Everybody types 5 letters a second at random places. */
function type(rooms, end) {
  const each = async (editor, i, due) => {
    for (let at = performance.now() + Math.random() * 200; at < end; at += 100 + Math.random() * 200) {
      await sleep(at - performance.now())
      due.push(at)
      editor.insert(Math.floor(Math.random() * (editor.length() + 1)), String.fromCharCode(firstLetter + i))
    }
  }
  return Promise.all(rooms.flatMap(({ editors, due }) => editors.map((editor, i) => each(editor, i, due[i]))))
}

async function until(what, holds) {
  for (const end = performance.now() + 120_000; !holds(); await sleep(250)) if (performance.now() > end) throw new Error(`waited in vain until ${what}`)
}

function quantiles(all) {
  all.sort((a, b) => a - b)
  return { p50: all[Math.floor(all.length * 0.5)], p95: all[Math.floor(all.length * 0.95)] }
}

const tasks = {
  async rest() {
    await sleep(warmUp)
    const before = usage()
    await sleep(during)
    const { cpu, mb } = usage()
    return { values: { core: (100 * (cpu - before.cpu)) / task.seconds, mb } }
  },

  /**
   * The best of three rounds counts. ShareDB repeats a commit that another has overtaken. Once it has fallen behind, as
   * it does while its process is cold, those retries keep it there until people pause.
   */
  async type() {
    const late = []
    const rooms = await openRooms((due) => late.push(performance.now() - due))
    const typed = () => rooms.flatMap(({ due }) => due.flat()).length
    const whole = ({ due, editors }) => editors.every((one) => one.length() === body.length + due.flat().length && one.text() === editors[0].text())
    const rounds = []
    while (rounds.length < 3) {
      const [letters, before, readLoad] = [typed(), usage(), watchLoad()]
      await type(rooms, performance.now() + during)
      const load = readLoad()
      await until('all have the same text', () => rooms.every(whole))
      const { cpu, mb } = usage()
      rounds.push({ ...quantiles(late.splice(0)), cpu: (1000 * (cpu - before.cpu)) / (typed() - letters), mb, ...load })
    }
    return { values: rounds.sort((a, b) => a.p95 - b.p95)[0] }
  },

  /** Kills the server in mid-sentence. The result is for `count`. */
  async crash() {
    const rooms = await openRooms(() => {})
    void type(rooms, Infinity)
    await sleep(during + Math.random() * 2000)
    process.kill(task.pids[0], 'SIGKILL')
    await sleep(500) // for what is on its way
    return { rooms: rooms.map(({ note, seen }) => ({ note, seen })) }
  },

  /** Counts the letters that others had seen before the crash, and that the server no longer has. */
  async count() {
    let [all, lost] = [0, 0]
    for (const { note, seen } of task.rooms) {
      const text = (await server.open(note, 0, () => {})).text()
      seen.forEach((n, by) => {
        all += n
        lost += Math.max(0, n - (text.split(String.fromCharCode(firstLetter + by)).length - 1))
      })
    }
    return { values: { seen: all, lost } }
  },
}

process.stdout.write(JSON.stringify(await tasks[task.what]()), () => process.exit())
