import { folderOf } from './paths'
import type { Source } from './source'
import { decode, sampleOf, textOf } from './encoding'

/** What the person says about the files. */
export interface Reading {
  /** Each row of a CSV file becomes a note. */
  hasRowNotes?: boolean
  /** Of the files that are not Unicode. */
  encoding?: string
}

/** All files of an import, for formats in which a note is more than one file. */
export class Folders {
  /** The files that were read and are not Unicode. */
  readonly notUnicode = new Map<Source, { assumed: string; hasInvalid: boolean; sample: string }>()
  private readonly byPath = new Map<string, Source>()
  private readonly byFolder = new Map<string, Source[]>()
  private readonly places = new Map<Source, number>()
  private readonly known = new Map<Source | string, Promise<unknown>>()

  constructor(
    readonly sources: readonly Source[],
    readonly reading: Reading = {},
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

  async textOf(source: Source): Promise<string> {
    const { text, assumed } = decode(await source.bytes(), this.reading.encoding)
    if (assumed) this.notUnicode.set(source, { assumed, hasInvalid: text.includes('\ufffd'), sample: sampleOf(text) })
    return text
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
