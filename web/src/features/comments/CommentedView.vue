<script setup lang="ts">
import { ChangeSet } from '@codemirror/state'
import { computed, onBeforeUnmount, onMounted, useTemplateRef, watch } from 'vue'
import type { EditSession } from '@/data/saving/session'
import { t } from '@/i18n'
import { followAnchors, linkHeadings } from '@/lib/markdown/anchors'
import { reveal } from '@/lib/markdown/furnish'
import { tickOf } from '@/lib/markdown/tasks'
import { changeBetween, textOf } from '@/lib/merging/text'
import { blanked } from '@/lib/markdown/frontMatter'
import MarkdownView from '../reader/MarkdownView.vue'
import { usePrint } from '../reader/print'
import { Alignment } from './alignment'
import { useAnchors } from './anchors'
import { useNewThread } from './begin'
import { boxOf, pageText, rangeOf, wordBelow, wordsIn } from './page'
import { useThreads } from './queries'
import SelectionButton from './SelectionButton.vue'
import { newThread as draftId, useComments } from './store'
import './suggested.css'
import { insertedElement, isPending, type Suggested, useSuggested } from './suggestions'

/** A note for reading. Words with comments are highlighted, and selected ones can get some. */
const props = defineProps<{ session: EditSession; source: string; label: string; noteId?: string; canComment: boolean; canEdit: boolean }>()
const comments = useComments()
const threads = useThreads(() => props.noteId).data
const anchors = useAnchors(props.session, () => threads.value, () => comments.draftOf(props.noteId ?? ''))
const newThread = useNewThread(() => props.session)
const suggested = useSuggested(() => threads.value, anchors)
const view = useTemplateRef('view')
const text = computed(() => blanked(props.source))
const owner = () => ({ id: props.noteId, canEdit: props.canEdit, text: () => props.source })
const page = computed(() => view.value?.host ?? null)

/** The person's text, with its properties blanked as in the rendered source. */
const present = () => textOf(blanked(props.session.mine.body))

/** In characters. In a longer note, highlights cover whole words, because they are drawn again after each change. */
const maxExact = 20_000

/** The rendered text, and the source that it is made of. */
function align(isExact = false) {
  const shown = pageText(page.value!)
  const source = view.value!.rendered()
  return { ...shown, source, words: new Alignment(source, shown.text, isExact || source.length <= maxExact) }
}

let marked = new Map<string, Range>()
function mark() {
  const open = (threads.value ?? []).filter((thread) => thread.anchor && !thread.resolvedAt && !isPending(thread))
  const ids = [...open.map(({ id }) => id), ...(anchors.placeOf(draftId) ? [draftId] : [])]
  const suggestions = suggested()
  const struck = new Map<string, Range>()
  marked = new Map()
  page.value?.querySelectorAll('.nw-suggested').forEach((old) => old.remove())
  if (page.value && ids.length + suggestions.length) {
    const aligned = align()
    for (const id of ids) {
      const place = anchors.placeOf(id)
      const words = place && aligned.words.inRendered(place)
      const range = words && rangeOf(aligned, words)
      if (range) marked.set(id, range)
    }
    // Ranges follow the page when it changes, and `aligned` does not. So all are made first.
    const places = suggestions.map((one) => {
      const words = one.to > one.from ? aligned.words.inRendered(one) : undefined
      const range = words && rangeOf(aligned, words)
      if (range) struck.set(one.thread, range)
      return placeAfter(aligned, one)
    })
    for (const [at, one] of suggestions.entries()) places[at]?.insertNode(insertedElement(one))
  }
  highlight('nw-comments', [...marked.values()])
  highlight('nw-struck', [...struck.values()])
  marked = new Map([...marked, ...struck])
  const active = marked.get(comments.active ?? draftId)
  highlight('nw-comment-active', active ? [active] : [])
  showWords()
}

/** Where the new words of a suggestion go: behind what precedes them in their line, or else before what follows. */
function placeAfter(aligned: ReturnType<typeof align>, { to }: Suggested): Range | undefined {
  const before = aligned.words.inRendered({ from: aligned.source.lastIndexOf('\n', to - 1) + 1, to })
  const words = before ?? aligned.words.inRendered({ from: to, to: aligned.source.length })
  const range = words && rangeOf(aligned, words)
  range?.collapse(!before)
  return range
}

/** Highlights do not change the page's elements. Old browsers show none. */
function highlight(name: string, ranges: Range[]) {
  if (!('highlights' in CSS)) return
  if (ranges.length) CSS.highlights.set(name, new Highlight(...ranges))
  else CSS.highlights.delete(name)
}

function rendered() {
  if (page.value) linkHeadings(page.value, view.value!.rendered(), t('reader.heading'))
  mark()
}
let unfollow = () => {}
onMounted(() => {
  rendered()
  unfollow = followAnchors(page.value!)
})
onBeforeUnmount(() => unfollow())
usePrint(() => ({ ...props.session.mine, id: props.noteId }))
watch([anchors.news, () => comments.active], mark, { flush: 'post' })
watch(() => comments.wantsWords, showWords, { flush: 'post' })

/** Scrolls to the words of the active thread, also in a paragraph that is higher than the screen. */
function showWords() {
  const words = marked.get(comments.active ?? draftId)
  const inserted = page.value?.querySelector(`[data-thread="${comments.active}"]`)
  if (!comments.wantsWords || !(words ?? inserted)) return
  comments.wantsWords = false
  reveal(inserted ?? words?.startContainer.parentElement, 'center')
  const pane = page.value?.closest('.scroll')
  if (!words || !pane) return
  const { top, height } = pane.getBoundingClientRect()
  pane.scrollTop += words.getBoundingClientRect().top - top - height / 2
}
onBeforeUnmount(() => ['nw-comments', 'nw-comment-active', 'nw-struck', 'nw-passage'].forEach((name) => highlight(name, [])))

function open({ clientX: x, clientY: y, target }: MouseEvent) {
  if (!getSelection()?.isCollapsed) return
  const suggestion = (target as Element).closest<HTMLElement>('.nw-suggested')?.dataset.thread
  if (suggestion) return comments.open(suggestion)
  const hit = [...marked].find(([, range]) => [...range.getClientRects()].some((box) => x >= box.left && x <= box.right && y >= box.top && y <= box.bottom))
  if (hit) comments.open(hit[0])
}

/** Comments on the selected words, or suggests others. Somebody may have changed the text since it was rendered. */
function comment(suggests: boolean) {
  const selection = getSelection()
  const range = selection?.rangeCount ? selection.getRangeAt(0) : undefined
  const aligned = align(true)
  const inPage = range && !range.collapsed ? wordsIn(aligned, range) : undefined
  const words = inPage && aligned.words.inSource(inPage)
  const since = changeBetween(textOf(aligned.source), present())
  newThread(words && { from: since.mapPos(words.from, 1), to: since.mapPos(words.to, -1) }, suggests)
}
function press(event: KeyboardEvent) {
  const typing = (event.target as Element).closest('input, textarea, select, [contenteditable]')
  if (event.key !== 'Enter' || !event.altKey || !props.canComment || typing) return
  event.preventDefault()
  comment(event.shiftKey)
}
onMounted(() => addEventListener('keydown', press))
onBeforeUnmount(() => removeEventListener('keydown', press))

/** Ticks a task. The edit is made in the text as it was rendered, and takes up what has changed since. */
function tick(index: number) {
  const source = textOf(view.value!.rendered())
  const edit = tickOf(source, index)
  if (!edit) return
  props.session.type(ChangeSet.of(edit, source.length).map(changeBetween(source, present())))
}

/** Scrolls to a line of the source, counted from 0, and marks it. */
function showPassage(line: number) {
  const aligned = align()
  const source = textOf(aligned.source)
  const words = aligned.words.inRendered(source.line(Math.min(line + 1, source.lines)))
  const range = words && rangeOf(aligned, words)
  highlight('nw-passage', range ? [range] : [])
  reveal(range?.startContainer.parentElement, 'center')
}

function positionAt(height: number): number | undefined {
  if (page.value!.getBoundingClientRect().top >= height) return undefined
  const aligned = align()
  return aligned.words.inSource({ from: wordBelow(aligned, height), to: aligned.text.length })?.from
}

function heightOf(position: number): number | undefined {
  const aligned = align()
  const words = aligned.words.inRendered({ from: position, to: aligned.source.length })
  return words && boxOf(aligned, words.from)?.top
}

defineExpose({ reveal: (index: number) => view.value?.reveal(index), showPassage, positionAt, heightOf })
</script>

<template>
  <MarkdownView
    ref="view"
    :source="text"
    :label="label"
    :owner="owner"
    :can-tick="canEdit"
    @rendered="rendered"
    @tick="tick"
    @click="open"
  />
  <SelectionButton v-if="canComment" :inside="page" @comment="comment" />
</template>

<style>
::highlight(nw-comments),
::highlight(nw-passage) {
  background: var(--mark);
}
::highlight(nw-comment-active) {
  text-decoration: underline 2px var(--accent);
}
</style>
