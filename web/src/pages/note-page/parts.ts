import { loadOnce } from '@/ui/loadOnce'
import { latePart } from './latePart'

export const loadEditor = loadOnce(() => import('./MarkdownEditor.vue'))
export const MarkdownEditor = latePart(loadEditor)
export const MarkdownView = latePart(() => import('@/features/reader/MarkdownView.vue'))
export const CommentedView = latePart(() => import('@/features/comments/CommentedView.vue'))
export const PropertyForm = latePart(() => import('@/features/properties/PropertyForm.vue'))
export const ConflictNotice = latePart(() => import('./ConflictNotice.vue'))
export const RecoveryNotice = latePart(() => import('./RecoveryNotice.vue'))
export const EmbedDock = latePart(() => import('./EmbedDock.vue'))
export const NoteFiles = latePart(() => import('./NoteFiles.vue'))
export const RightRail = latePart(() => import('./RightRail.vue'))
export const TrashedNote = latePart(() => import('./TrashedNote.vue'))
