// Under Node.js, the command's functions are at the other end of the standard input and output. See
// services/noteworks/importer/node.go. It is imported first.
import './host'

/** What the script waits for next. */
interface Next {
  id: number
  text: string
  /** Milliseconds, if `limited` should run first. */
  limit: number
}

function connect(node: NodeJS.Process): void {
  const { readSync, writeSync } = node.getBuiltinModule('node:fs')
  const { runInThisContext } = node.getBuiltinModule('node:vm')
  const [bytes, soon] = [Buffer, setImmediate]
  const piece = bytes.alloc(1 << 16)

  /** A call and its answer are one line of JSON each. */
  function call(name: string, ...args: unknown[]): unknown {
    const line = bytes.from(`${JSON.stringify({ name, args })}\n`)
    for (let at = 0; at < line.length; ) at += writeSync(1, line, at)
    const pieces: Buffer[] = []
    while (pieces.at(-1)?.at(-1) !== 0x0a) {
      const length = readSync(0, piece)
      if (!length) node.exit()
      pieces.push(bytes.from(piece.subarray(0, length)))
    }
    const { value, error } = JSON.parse(bytes.concat(pieces).toString()) as { value: unknown; error?: string }
    if (error) throw new Error(error)
    return value
  }

  function serve(): void {
    const { id, text, limit } = call('next') as Next
    try {
      if (limit) runInThisContext('limited()', { timeout: limit })
    } catch {
      // It has left no result.
    }
    answered(id, text)
    soon(serve)
  }

  const { functions, order } = call('begin') as { functions: string[]; order: string }
  Object.assign(globalThis, Object.fromEntries(functions.map((name) => [name, call.bind(undefined, name)])))
  node.on('SIGINT', () => undefined) // the command ends this process
  soon(() => {
    bring(order)
    soon(serve)
  })
  // The libraries should do the same as in the command's own engine.
  for (const name of ['process', 'Buffer', 'require', 'module', 'exports', 'MessageChannel', 'navigator']) Reflect.deleteProperty(globalThis, name)
}

if (typeof process !== 'undefined') connect(process)
