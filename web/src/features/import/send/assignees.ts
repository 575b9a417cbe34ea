import type { UserList } from '@/api/gen/user'
import { linkTo } from '@/lib/markdown/links'
import { markdownOfText } from '@/lib/markdown/text'
import { taskLines } from '../convert/formats/tasks'

/** Finds the accounts of the people to whom imported tasks are assigned. */
export class Assignees {
  private readonly ids = new Map<string, Promise<string | undefined>>()

  constructor(private readonly search: (name: string) => Promise<UserList>) {}

  /** Turns `@name` in tasks into mentions, and counts the tasks in which a name stays text. */
  async mention(body: string, names: string[]): Promise<{ body: string; unassigned: number }> {
    const all = [...new Set(names)].sort((a, b) => b.length - a.length) // one may begin another
    const ids = await Promise.all(all.map((name) => this.idOf(name)))
    const written = all.map((name) => `@${markdownOfText(name)}`)
    const pattern = new RegExp(written.map((name) => name.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('|'), 'g')
    const left = new Set<number>()
    const withMentions = (line: string, offset: number) =>
      line.replace(pattern, (found) => {
        const at = written.indexOf(found)
        if (!ids[at]) left.add(offset)
        return ids[at] ? linkTo(`@${all[at]}`, `/people/${ids[at]}`) : found
      })
    return { body: all.length ? body.replace(taskLines, withMentions) : body, unassigned: left.size }
  }

  private idOf(name: string): Promise<string | undefined> {
    if (!this.ids.has(name)) this.ids.set(name, this.find(name))
    return this.ids.get(name)!
  }

  /** Undefined unless exactly one active person has this name or address. A token may not list people. */
  private async find(name: string): Promise<string | undefined> {
    const { items } = await this.search(name).catch(() => ({ items: [] }))
    const isName = (other: string) => other.toLowerCase() === name.toLowerCase()
    const found = items.filter((person) => person.active && (isName(person.name) || isName(person.email)))
    return found.length === 1 ? found[0]!.id : undefined
  }
}
