<script setup lang="ts">
import { ChangeSet } from '@codemirror/state'
import { computed, onBeforeUnmount, onMounted, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import type { EditSession } from '../saving/session'
import { followAnchors, linkHeadings } from '../markdown/anchors'
import { reveal } from '../markdown/furnish'
import MarkdownView from '../reader/MarkdownView.vue'
import { usePrint } from '../reader/print'
import { tickOf } from '../markdown/tasks'
import { changeBetween, textOf } from '../merging/text'
import { Alignment } from './alignment'
import { useAnchors } from './anchors'
import { useNewThread } from './begin'
import { pageText, rangeOf, wordsIn } from './page'
import { useThreads } from './queries'
import SelectionButton from './SelectionButton.vue'
import { useComments } from './store'

/** A note for reading. Words with comments are highlighted, and selected ones can get some. */
const props = defineProps<{ session: EditSession; source: string; label: string; noteId?: string; canComment: boolean; canEdit: boolean }>()
const emit = defineEmits<{ typed: [] }>()
const { t } = useI18n()
const comments = useComments()
const threads = useThreads(() => props.noteId).data
const anchors = useAnchors(props.session, () => threads.value)
const newThread = useNewThread(() => props.session)
const view = useTemplateRef('view')
const page = computed(() => view.value?.host ?? null)

/** The rendered text, and the source that it is made of. */
function align() {
  const text = pageText(page.value!)
  const source = view.value!.rendered()
  return { ...text, source, words: new Alignment(source, text.text) }
}

let marked = new Map<string, Range>()
function mark() {
  const open = (threads.value ?? []).filter(({ anchor, resolvedAt }) => anchor && !resolvedAt)
  marked = new Map()
  if (page.value && open.length) {
    const aligned = align()
    for (const { id } of open) {
      const place = anchors.placeOf(id)
      const words = place && aligned.words.inRendered(place)
      const range = words && rangeOf(aligned, words)
      if (range) marked.set(id, range)
    }
  }
  highlight('nw-comments', [...marked.values()])
  const active = marked.get(comments.active ?? '')
  highlight('nw-comment-active', active ? [active] : [])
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
usePrint(() => props.session.mine)
watch([anchors.news, () => comments.active], mark, { flush: 'post' })
watch(
  () => comments.shown,
  () => reveal(marked.get(comments.active ?? '')?.startContainer.parentElement, 'center'),
  { flush: 'post' },
)
onBeforeUnmount(() => ['nw-comments', 'nw-comment-active'].forEach((name) => highlight(name, [])))

function open({ clientX: x, clientY: y }: MouseEvent) {
  if (!getSelection()?.isCollapsed) return
  const hit = [...marked].find(([, range]) => [...range.getClientRects()].some((box) => x >= box.left && x <= box.right && y >= box.top && y <= box.bottom))
  if (hit) comments.open(hit[0])
}

/** Comments on the selected words. Others may have changed the text since it was rendered. */
function comment() {
  const selection = getSelection()
  const range = selection?.rangeCount ? selection.getRangeAt(0) : undefined
  const aligned = align()
  const inPage = range && !range.collapsed ? wordsIn(aligned, range) : undefined
  const words = inPage && aligned.words.inSource(inPage)
  void newThread(() => {
    if (!words) return undefined
    const since = changeBetween(textOf(aligned.source), props.session.doc)
    return { from: since.mapPos(words.from, 1), to: since.mapPos(words.to, -1) }
  })
}
function press(event: KeyboardEvent) {
  const typing = (event.target as Element).closest('input, textarea, select')
  if (event.key !== 'Enter' || !event.altKey || !props.canComment || typing) return
  event.preventDefault()
  comment()
}
onMounted(() => addEventListener('keydown', press))
onBeforeUnmount(() => removeEventListener('keydown', press))

/** Ticks a task. The edit is made in the text as it was rendered, and takes up what has changed since. */
function tick(index: number) {
  const source = textOf(view.value!.rendered())
  const edit = tickOf(source, index)
  if (!edit) return
  props.session.type(ChangeSet.of(edit, source.length).map(changeBetween(source, props.session.doc)))
  emit('typed')
}

defineExpose({ reveal: (index: number) => view.value?.reveal(index) })
</script>

<template>
  <MarkdownView ref="view" :source="source" :label="label" :can-tick="canEdit" @rendered="rendered" @tick="tick" @click="open" />
  <SelectionButton v-if="canComment" :inside="page" @comment="comment" />
</template>

<style>
::highlight(nw-comments) {
  background: var(--mark);
}
::highlight(nw-comment-active) {
  text-decoration: underline 2px var(--accent);
}
</style>
