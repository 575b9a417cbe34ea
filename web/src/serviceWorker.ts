import { base } from './api/base'

/** Also reports the files that this page loads, since the worker does not see those of a first visit. */
export async function registerServiceWorker(): Promise<void> {
  await navigator.serviceWorker.register(`${base}/sw.js`)
  const registration = await navigator.serviceWorker.ready
  const used = new Set<string>()
  const report = () => registration.active?.postMessage({ used: [...used] })

  new PerformanceObserver((entries) => {
    const files = entries.getEntries().filter(({ name }) => name.includes(`${base}/assets/`))
    for (const { name } of files) used.add(name)
    if (files.length) report()
  }).observe({ type: 'resource', buffered: true })
  navigator.serviceWorker.addEventListener('controllerchange', report)
}
