/** Milliseconds after which what loads late is left to the browser, which keeps the visible lines in place. */
const longest = 15_000

/** A pane holds one place: the last one that was asked for. */
const releases = new WeakMap<HTMLElement, () => void>()

const nextFrame = () => new Promise(requestAnimationFrame)

/**
 * Calls `align` whenever the content of a pane changes its height, as it does while pictures, diagrams and
 * long texts load. That ends when the person acts, when something else scrolls, or when the result is called.
 */
export function holdPlace(pane: HTMLElement, align: () => void): () => void {
  releases.get(pane)?.()
  releases.set(pane, release)
  const listeners = new AbortController()
  const observer = new ResizeObserver(() => void realign())
  const timer = setTimeout(release, longest)
  const measure = () => ({ top: pane.scrollTop, height: pane.scrollHeight })
  /** The pane after the last alignment. */
  let aligned: ReturnType<typeof measure> | undefined = measure()

  async function realign() {
    if (aligned?.height === pane.scrollHeight) return
    aligned = undefined
    await nextFrame()
    if (listeners.signal.aborted) return
    align()
    await nextFrame() // the editor scrolls in its own frame
    aligned = measure()
  }
  function scrolled() {
    if (aligned?.height === pane.scrollHeight && aligned.top !== pane.scrollTop) release()
  }
  function release() {
    clearTimeout(timer)
    observer.disconnect()
    listeners.abort()
  }

  const options = { signal: listeners.signal, capture: true }
  observer.observe(pane.firstElementChild!, { box: 'border-box' })
  addEventListener('scroll', scrolled, options)
  for (const type of ['keydown', 'beforeinput', 'pointerdown', 'wheel', 'popstate']) {
    addEventListener(type, release, options)
  }
  return release
}
