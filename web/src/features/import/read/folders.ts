import { folderOf } from './paths'
import type { Source } from './source'
import { textOf } from './encoding'

/** All files of an import, for formats in which a note is more than one file. */
export class Folders {
  private readonly byPath = new Map<string, Source>()
  private readonly byFolder = new Map<string, Source[]>()
  private readonly places = new Map<Source, number>()
  private readonly known = new Map<Source | string, Promise<unknown>>()

  constructor(
    readonly sources: readonly Source[],
    /** Each row of a CSV file becomes a note. */
    readonly hasRowNotes = false,
  ) {
    for (const source of sources) {
      this.byPath.set(source.path, source)
      this.places.set(source, this.places.size)
      const others = this.byFolder.get(folderOf(source.path))
      if (others) others.push(source)
      else this.byFolder.set(folderOf(source.path), [source])
    }
  }

  at(path: string): Source | undefined {
    return this.byPath.get(path)
  }

  /** The number of a file, in the order of its archive. */
  placeOf(source: Source): number | undefined {
    return this.places.get(source)
  }

  /** The files in the same folder, with this one. */
  beside(path: string): Source[] {
    return this.byFolder.get(folderOf(path)) ?? []
  }

  /** The file of the same name with another ending. */
  twinOf(path: string, ending: string): Source | undefined {
    return this.byPath.get(path.replace(/[^.]*$/, ending))
  }

  /** The nearest file of this name, beside `path` or in a folder around it. */
  above(path: string, name: string): Source | undefined {
    const folder = folderOf(path)
    return this.byPath.get(folder + name) ?? (folder ? this.above(folder.slice(0, -1), name) : undefined)
  }

  /** Reads a file that describes many notes, only once. */
  once<T>(source: Source, parse: (text: string) => T): Promise<T | undefined> {
    return this.memo(source, () => tryRead(source, parse))
  }

  /** Finds something out only once. */
  memo<T>(key: Source | string, find: () => Promise<T>): Promise<T> {
    if (!this.known.has(key)) this.known.set(key, find())
    return this.known.get(key) as Promise<T>
  }
}

/** Undefined if the file is missing, or if reading or `parse` throws. */
export async function tryRead<T>(source: Source | undefined, parse: (text: string) => T): Promise<T | undefined> {
  try {
    return source && parse(textOf(await source.bytes()))
  } catch {
    return undefined
  }
}
