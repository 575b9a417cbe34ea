import { pageAt } from '@/api/base'

/** The kind and id of what an address names: a note, a person or a group. A note may have its whole address. */
export function namedAt(address: string): { kind: 'n' | 'people' | 'groups'; id: string } | undefined {
  const [, kind, id] = /^\/(n|people|groups)\/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|(?<=groups\/)everybody)(?:[?#].*)?$/.exec(noteAt(address) ?? address) ?? []
  return id ? { kind: kind as 'n' | 'people' | 'groups', id } : undefined
}

/** `/n/<id>` and what follows, if this is the whole address of a note here, as *Copy link* gives it. */
export function noteAt(address: string): string | undefined {
  const page = pageAt(address)
  return page !== address && /^\/n\/[0-9a-f-]{36}(?:$|[?#])/.test(page) ? page : undefined
}
