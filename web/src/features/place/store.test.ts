import { createPinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { reactive } from 'vue'
import { usePlaces } from './store'

const session = reactive<{ user?: { id: string } }>({ user: { id: 'ann' } })
vi.mock('@/data/session/store', () => ({ useSession: () => session }))

it('drops the notes that were left longest ago when it is full', () => {
  const { editors } = usePlaces(createPinia()).saved
  for (const id of ['a', 'b', 'a', 'c']) editors.set(id, id, 4_000_000)
  editors.set('huge', 'huge', 11_000_000)
  expect(['a', 'b', 'c', 'huge'].filter((id) => editors.get(id))).toEqual(['a', 'c'])
})

it('forgets everything at sign-out, also the note that closes afterwards', () => {
  const places = usePlaces(createPinia())
  const { editors } = places.saved
  editors.set('closed', 'secret')
  session.user = undefined
  editors.set('open', 'secret')
  expect(['closed', 'open'].filter((id) => places.saved.editors.get(id))).toEqual([])
})
