// @vitest-environment jsdom
// Random imports with repeated names, at random places, with interruptions, moves, Undo and notes of 0.7.0.
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { Workspace } from '../testdata/workspace'
import { idFor } from './id'

const places = ['top', 'A', 'B'] as const
type Place = (typeof places)[number]

const name = fc.constantFrom('a', 'b')
const page = fc.array(name, { minLength: 1, maxLength: 3 }).map((names) => `V/${names.join('/')}.md`)
const row = fc.tuple(name, fc.constantFrom('May', 'June', 'July')).map((cells) => cells.join())
const anExport = fc.record({
  pages: fc.uniqueArray(page, { maxLength: 5 }),
  rows: fc.uniqueArray(row, { maxLength: 4 }),
})
type Export = { pages: string[]; rows: string[] }

const place = fc.constantFrom(...places)
const anImport = fc.record({
  place,
  more: anExport,
  isFlat: fc.boolean(),
  order: fc.nat(),
  accepts: fc.option(fc.nat(4), { freq: 2 }),
  isUndone: fc.boolean(),
  move: fc.option(fc.record({ note: fc.nat(), to: place }), { freq: 2 }),
})

/** Each page and row says where it is meant to go, and each page has a file. */
function filesOf(place: Place, { pages, rows }: Export, order: number): Record<string, string> {
  const turn = order % (rows.length || 1)
  const lines = [...rows.slice(turn), ...rows.slice(0, turn)].map((row) => `${row},${place}-${row.replace(',', '-')}`)
  return {
    ...Object.fromEntries(pages.map((path) => [path, `Mark: ${place}-${path} [file](/V/file.bin)`])),
    'V/file.bin': 'content',
    'V/export.csv': ['Name,Month,Mark', ...lines].join('\n'),
  }
}

const markOf = (body: string) => /^Mark: (\S+)/m.exec(body)?.[1]

/** Writes the pages as 0.7.0 has with `--flat`, and the rows as it has without. */
function importAsLegacy(workspace: Workspace, place: Place, parentId: string | undefined, { pages, rows }: Export) {
  for (const path of pages)
    workspace.write(path, { id: idFor(`ann ${path}`), parentId, body: `Mark: ${place}-${path} ` })
  const inTree = (name: string) => idFor(`${idFor(name)} in a tree`)
  const table = workspace.write('export', { id: inTree('ann rows of V/export.csv'), parentId })
  for (const [at, [title, month]] of rows.map((row) => row.split(',')).entries()) {
    const count = rows.slice(0, at + 1).filter((row) => row.startsWith(title!)).length
    const id = inTree(`${idFor(`ann V/export.csv ${title}`)} ${count}`)
    const body = `---\nMonth: ${month}\nMark: ${place}-${title}-${month}\n---\n`
    workspace.write(title!, { id, parentId: table, body })
  }
}

class World {
  readonly workspace = new Workspace()
  readonly ids = { top: undefined, A: this.workspace.write('A'), B: this.workspace.write('B') }
  /** What each place gets. It only grows. */
  readonly exports: Record<Place, Export> = {
    top: { pages: [], rows: [] },
    A: { pages: [], rows: [] },
    B: { pages: [], rows: [] },
  }

  grow(place: Place, more: Export): void {
    const { pages, rows } = this.exports[place]
    this.exports[place] = {
      pages: [...new Set([...pages, ...more.pages])],
      rows: [...new Set([...rows, ...more.rows])],
    }
  }

  placeOf(id: string | undefined): Place {
    if (!id) return 'top'
    return places.find((place) => this.ids[place] === id) ?? this.placeOf(this.workspace.stored.get(id)!.parentId)
  }

  async imports(place: Place, order: number, choices: object, accepts = Infinity): Promise<void> {
    const { workspace } = this
    const before = new Map([...workspace.stored].map(([id, note]) => [id, JSON.stringify(note)]))
    workspace.accepts = accepts
    await workspace
      .imports(filesOf(place, this.exports[place], order), { below: this.ids[place], hasRowNotes: true, ...choices })
      .catch((err: Error) => expect(err.message).toBe('interrupted'))
    workspace.accepts = Infinity
    for (const [id, note] of workspace.stored) {
      if (before.has(id)) expect(JSON.stringify(note)).toBe(before.get(id))
      else expect(this.placeOf(id), `the place of ${note.title}`).toBe(place)
    }
  }

  /** Moves a note that this version has imported. One of 0.7.0 at another place counts as another export's. */
  move(at: number, to: Place, legacy: Set<string>): void {
    const notes = [...this.workspace.stored.values()].filter(({ id }) => !legacy.has(id))
    const note = notes[at % notes.length]
    if (note) note.parentId = this.ids[to]
  }

  get marks(): string[] {
    return this.workspace.notes.flatMap(({ body }) => markOf(body) ?? []).toSorted()
  }
}

it('each page and each row is created once, below its chosen place, with its files', { timeout: 120_000 }, async () => {
  const earlier = fc.option(fc.record({ place, more: anExport }), { freq: 2 })
  const property = fc.asyncProperty(
    earlier,
    fc.array(anImport, { minLength: 1, maxLength: 6 }),
    async (old, imports) => {
      const world = new World()
      const { workspace } = world
      if (old) world.grow(old.place, old.more)
      if (old) importAsLegacy(workspace, old.place, world.ids[old.place], old.more)
      const legacy = new Set(workspace.stored.keys())

      for (const { place, more, isFlat, order, accepts, isUndone, move } of imports) {
        const before = [...workspace.stored.keys()]
        world.grow(place, more)
        await world.imports(place, order, { isFlat }, accepts ?? undefined)
        if (isUndone) await workspace.undo()
        if (isUndone) expect([...workspace.stored.keys()]).toEqual(before)
        if (move) world.move(move.note, move.to, legacy)
        expect(world.marks).toEqual([...new Set(world.marks)])
      }

      for (const place of places) await world.imports(place, 0, { withElsewhere: true, withDeleted: true })
      const wanted = places.flatMap((place) => {
        const { pages, rows } = world.exports[place]
        return [...pages, ...rows.map((row) => row.replace(',', '-'))].map((name) => `${place}-${name}`)
      })
      expect(world.marks).toEqual(wanted.toSorted())
      expect([...workspace.stored.keys()].flatMap(workspace.missingIn)).toEqual([])
    },
  )
  await fc.assert(property, { numRuns: Number(process.env.RUNS ?? 150) })
})
