<script setup lang="ts">
import { getCurrentInstance, onBeforeUnmount, onMounted, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { diff } from '../merging/diff'
import { mountFiles, unmountFiles } from '../files/mount'
import { furnish } from '../markdown/furnish'
import { drawLate } from '../markdown/late'
import { renderMarkdown } from '../markdown/render'

const props = defineProps<{ source: string; label: string; canTick?: boolean }>()
const emit = defineEmits<{ rendered: []; tick: [index: number] }>()
const { t } = useI18n()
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
  const blocks = [...renderMarkdown(props.source).children]
  const sources = blocks.map((block) => block.outerHTML)
  const focused = boxes().findIndex((box) => box === document.activeElement)
  for (const { aFrom, aTo, bFrom, bTo } of diff(shown, sources).reverse()) {
    const fresh = document.createDocumentFragment()
    fresh.append(...blocks.slice(bFrom, bTo))
    furnish(fresh, t, wanted, tick)
    mountFiles(fresh, app)
    void drawLate(fresh, t).then((changed) => changed && host.value && emit('rendered'))
    if (shown.length) flash([...fresh.children])
    for (const old of [...page.children].slice(aFrom, aTo)) {
      unmountFiles(old)
      old.remove()
    }
    page.insertBefore(fresh, page.children[aFrom] ?? null)
  }
  if (focused >= 0) boxes()[focused]?.focus({ preventScroll: true })
  shown = sources
  rendered = props.source
  emit('rendered')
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
  unmountFiles(host.value!)
})
watch(() => props.source, renderSoon)

defineExpose({
  host,
  rendered: () => rendered,
  /** Must count headings like outlineOf. */
  reveal: (index: number) => host.value?.querySelectorAll(':is(h1, h2, h3, h4, h5, h6):not(:empty)')[index]?.scrollIntoView({ block: 'start' }),
})
</script>

<template>
  <article ref="host" class="prose" :aria-label="label" />
</template>
