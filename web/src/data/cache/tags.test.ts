import { expect, it } from 'vitest'
import type { NoteItem } from '@/api/gen/note'
import { recounted, uncounted } from './tags'

it('a tag without a count stays in the list when a note loses it', () => {
  const list = [{ tag: 'one', notes: 1 }, { tag: 'many', notes: uncounted }]
  expect(recounted(list, { tags: ['one', 'many'] } as NoteItem, undefined)).toEqual([{ tag: 'many', notes: uncounted }])
})
