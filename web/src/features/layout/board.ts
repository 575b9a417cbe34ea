import type { RouteLocationNormalizedLoaded, RouteLocationRaw } from 'vue-router'

/** The id of the note beside whose view the open note is a card. */
export function boardOf({ name, params, query: { board } }: RouteLocationNormalizedLoaded): string | undefined {
  const isNote = name === 'note' && typeof board === 'string' && /^[0-9a-f-]{36}$/.test(board)
  return isNote && board !== params.id ? board : undefined
}

/** Where the open card leads when it closes. */
export function boardAddress(route: RouteLocationNormalizedLoaded): RouteLocationRaw | undefined {
  const id = boardOf(route)
  return id
    ? { name: 'note', params: { id }, query: { ...route.query, board: undefined, block: undefined } }
    : undefined
}
