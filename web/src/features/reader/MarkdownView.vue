<script setup lang="ts">
import { getCurrentInstance, onBeforeUnmount, onMounted, useTemplateRef, watch } from 'vue'
import { diff } from '@/lib/merging/diff'
import { offerEmbeds } from '@/lib/markdown/embeds'
import { furnish, reveal } from '@/lib/markdown/furnish'
import { drawLate } from '@/lib/markdown/late'
import { viewsIn } from '@/lib/markdown/view'
import { renderMarkdown } from '@/lib/markdown/render'
import { mountFiles, unmountFiles } from '../files/mount'
import { hideViews, showViews, type ViewOwner } from '../views/mount'
import { compared } from './compare'
import { forgetNames, showNames } from './names'

/** With `earlier`, it shows what was added and deleted since that text. With `owner`, it shows tables and boards. */
const props = defineProps<{ source: string; label: string; canTick?: boolean; earlier?: string; owner?(): ViewOwner }>()
const emit = defineEmits<{ rendered: []; tick: [index: number] }>()
const host = useTemplateRef('host')
const app = getCurrentInstance()!.appContext

/** The Markdown of the blocks on the page. */
let shown: string[] = []
/** The source of what is on the page. */
let rendered = ''
/** Images that the reader has chosen to load. */
const wanted = new Set<string>()
/** Milliseconds for which new text is highlighted; the style is in prose.css. */
const highlightTime = 2_400

const boxes = () => [...host.value!.querySelectorAll<HTMLElement>('.task > .box')]
const tick = props.canTick ? (task: HTMLElement) => emit('tick', boxes().findIndex((box) => box.parentElement === task)) : undefined

/** Replaces only the blocks that differ, so that selections and images in the others stay. */
function render() {
  const page = host.value!
  const content = renderMarkdown(props.source)
  const views = props.owner ? viewsIn(content) : []
  const blocks = [...(props.earlier === undefined ? content : compared(renderMarkdown(props.earlier), content)).children]
  const sources = blocks.map((block) => block.outerHTML)
  const focused = boxes().findIndex((box) => box === document.activeElement)
  for (const { aFrom, aTo, bFrom, bTo } of diff(shown, sources).reverse()) {
    const fresh = document.createDocumentFragment()
    fresh.append(...blocks.slice(bFrom, bTo))
    furnish(fresh, wanted, tick)
    mountFiles(fresh, app)
    offerEmbeds(fresh)
    void showNames(fresh)
    if (props.owner) showViews(fresh, views, props.owner, app)
    void drawLate(fresh).then((changed) => changed && host.value && emit('rendered'))
    if (shown.length) flash([...fresh.children])
    const replaced = [...page.children].slice(aFrom, aTo)
    keepFolds(replaced, [...fresh.children])
    for (const old of replaced) {
      hideViews(old)
      unmountFiles(old)
      forgetNames(old)
      old.remove()
    }
    page.insertBefore(fresh, page.children[aFrom] ?? null)
  }
  if (focused >= 0) boxes()[focused]?.focus({ preventScroll: true })
  shown = sources
  rendered = props.source
  emit('rendered')
}

/** What the reader has opened stays open while somebody writes in it. */
function keepFolds(before: Element[], after: Element[]) {
  const foldsIn = (blocks: Element[]) => blocks.flatMap((block) => [block, ...block.querySelectorAll('details')]).filter((one) => one instanceof HTMLDetailsElement)
  const old = foldsIn(before)
  for (const [index, fold] of foldsIn(after).entries()) fold.open = old[index]?.open ?? fold.open
}

function flash(blocks: Element[]) {
  for (const block of blocks) block.classList.add('flash')
  setTimeout(() => blocks.forEach((block) => block.classList.remove('flash')), highlightTime)
}

/** Milliseconds from a change to its display. Others' letters arrive many times a second. */
const pause = 250
let timer: ReturnType<typeof setTimeout> | undefined
function renderSoon() {
  timer ??= setTimeout(() => {
    timer = undefined
    render()
  }, pause)
}

onMounted(render)
onBeforeUnmount(() => {
  clearTimeout(timer)
  hideViews(host.value!)
  unmountFiles(host.value!)
  forgetNames(host.value!)
})
watch(() => props.source, renderSoon)

defineExpose({
  host,
  rendered: () => rendered,
  /** Must count headings like outlineOf. */
  reveal: (index: number) => reveal(host.value?.querySelectorAll(':is(h1, h2, h3, h4, h5, h6):not(:empty)')[index], 'start'),
})
</script>

<template>
  <article ref="host" class="prose" :aria-label="label" />
</template>
