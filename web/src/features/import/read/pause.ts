/** Milliseconds of work between two pauses. */
const stretch = 50
let last = 0

/** Lets the page draw and hear clicks, now and then. Throws if `signal` has aborted. */
export async function pause(signal?: AbortSignal): Promise<void> {
  if (typeof MessageChannel !== 'undefined' && Date.now() - last > stretch) {
    // A timer would wait a second or longer while the tab is hidden.
    const { port1, port2 } = new MessageChannel()
    await new Promise((done) => {
      port1.onmessage = done
      port2.postMessage(0)
    })
    port1.close()
    last = Date.now()
  }
  signal?.throwIfAborted()
}
