import { inject, type InjectionKey, type Ref } from 'vue'
import type { NoteItem } from '@/api/gen/note'

/** What the rail and the picker do with the rows of their trees. */
export interface TreeUse {
  /** The id of the open or chosen note. */
  current: Readonly<Ref<string | null | undefined>>
  isOpen(id: string): boolean
  setOpen(id: string, open: boolean): void
  choose(item: NoteItem): void
  /** Rows are links that can be dragged, and have a button for a new note. */
  rail?: boolean
  /** Opens the menu of a row at a point in the window. */
  menu?(item: NoteItem, x: number, y: number): void
  /** The ids of the open note and of those above it, the highest first. */
  trail?: Readonly<Ref<string[]>>
  disabled?(item: NoteItem): boolean
  /** Notes that are not shown, nor those below them. */
  hidden?: string[]
}

export const treeUse: InjectionKey<TreeUse> = Symbol('tree')
export const useTree = () => inject(treeUse)!
