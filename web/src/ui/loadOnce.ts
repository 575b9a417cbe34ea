/**
 * Shares one result of a loader; after a failure, the next call tries again. A repeated `import()`
 * waits behind the browser's other tasks, even if the module has loaded.
 */
export function loadOnce<T>(loader: () => Promise<T>): () => Promise<T> {
  let loading: Promise<T> | undefined
  return () => {
    loading ??= loader().catch((err: unknown) => {
      loading = undefined
      throw err
    })
    return loading
  }
}
