import { defineStore } from 'pinia'
import { reactive } from 'vue'
import type { User } from '@/api/gen/user'
import { t } from '@/i18n'
import { useRuntime } from '../runtime'

/** How many names one request asks for. */
const atOnce = 100

/** Cached names of people. Live events contain only ids. */
export const usePeople = defineStore('people', () => {
  const { people } = useRuntime()
  const names = reactive(new Map<string, string>())
  const deactivated = reactive(new Set<string>())
  /** Nobody is asked for twice: they may be deleted, or a visitor. */
  const asked = new Map<string, Promise<void>>()
  /** The request that is sent when the present task ends. */
  let next: { ids: string[]; done: Promise<void> } | undefined

  function remember(id: string, name: string): void {
    if (id && name) names.set(id, name)
  }

  function update({ id, name, active }: User): void {
    remember(id, name)
    if (active) deactivated.delete(id)
    else deactivated.add(id)
  }

  /** The name to show, with a mark if the person is deactivated. It asks the server about that once. */
  function label({ id, name = '' }: { id: string; name?: string }): string {
    if (id && !asked.has(id)) void ask(id)
    const plain = known(id) || name || t('common.someone')
    return deactivated.has(id) ? t('common.deactivated', { name: plain }) : plain
  }

  /** The cached name; empty if unknown. */
  const known = (id: string): string => names.get(id) ?? ''

  /** The name, from the server if it is not cached; empty if there is no such person. */
  async function nameOf(id: string): Promise<string> {
    if (id && !names.has(id)) await (asked.get(id) ?? ask(id))
    return known(id)
  }

  function ask(id: string): Promise<void> {
    if (!next || next.ids.length === atOnce) {
      const ids: string[] = []
      next = { ids, done: Promise.resolve().then(() => load(ids)) }
    }
    next.ids.push(id)
    asked.set(id, next.done)
    return next.done
  }

  async function load(ids: string[]): Promise<void> {
    next = undefined
    try {
      for (const person of await people.withIds(ids)) update(person)
    } catch {
      for (const id of ids) asked.delete(id) // until the next attempt, the text says "someone"
    }
  }

  return { remember, update, known, label, nameOf }
})
