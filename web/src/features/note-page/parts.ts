import { latePart } from './latePart'

export const MarkdownEditor = latePart(() => import('../editor/MarkdownEditor.vue'))
export const MarkdownView = latePart(() => import('../reader/MarkdownView.vue'))
export const CommentedView = latePart(() => import('../comments/CommentedView.vue'))
export const ConflictNotice = latePart(() => import('./ConflictNotice.vue'))
export const RightRail = latePart(() => import('./RightRail.vue'))
