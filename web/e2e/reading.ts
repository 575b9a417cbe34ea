import type { Person } from './world'

/** What a person has read and the device keeps, as JSON. */
export const readingOf = ({ page }: Person) =>
  page.evaluate(async () => {
    const name = (await indexedDB.databases()).find(({ name }) => name?.includes('noteworks-read'))?.name
    if (!name) return ''
    return new Promise<string>((resolve, reject) => {
      const opening = indexedDB.open(name)
      opening.onerror = () => reject(opening.error)
      opening.onsuccess = () => {
        const found = opening.result.transaction('queries').objectStore('queries').getAll()
        found.onsuccess = () => resolve(JSON.stringify(found.result))
      }
    })
  })
