import { expect, it, vi } from 'vitest'
import type { Send } from '@/api/http'
import { ApiError } from '@/api/problem'
import { undo } from './undo'

const notes = [{ id: 'top' }, { id: 'child', parentId: 'top' }, { id: 'other' }]
vi.mock('../plan/existing', () => ({ notesIn: () => new Map(notes.map((note) => [note.id, note])) }))

it('a tree stays if a note that the person cannot see is below it, and the others go', async () => {
  const trashed: string[] = []
  const send = (path: string) =>
    path.endsWith('/top')
      ? Promise.reject(new ApiError(403, 'hidden-notes-below', '', ''))
      : Promise.resolve(trashed.push(path))
  expect(await undo(send as Send, new Set(notes.map(({ id }) => id)), () => {})).toBe(2)
  expect(trashed).toEqual(['/api/v1/notes/other'])
})
