<script setup lang="ts">
import { useTemplateRef, watch } from 'vue'
import { furnish } from '@/lib/markdown/furnish'
import { drawLate } from '@/lib/markdown/late'
import { renderWords } from '@/lib/markdown/render'
import { forgetNames, showNames } from './names'

/** One line of Markdown as it looks in a note, with today's names. It may be inside a link, so it has none. */
const props = defineProps<{ source: string }>()
const host = useTemplateRef('host')

function asWords(link: Element): HTMLElement {
  const words = document.createElement('span')
  words.className = 'text-accent'
  words.append(...link.childNodes)
  if (link.hasAttribute('data-address')) words.dataset.address = link.getAttribute('data-address')!
  return words
}

watch([host, () => props.source], ([line, source], _, onCleanup) => {
  if (!line) return
  const content = renderWords(source)
  for (const picture of content.querySelectorAll<HTMLElement>('[data-image]')) picture.replaceWith(picture.dataset.alt!)
  furnish(content, new Set())
  for (const link of content.querySelectorAll('a')) link.replaceWith(asWords(link))
  line.replaceChildren(content)
  void showNames(line)
  void drawLate(line)
  onCleanup(() => forgetNames(line))
}, { flush: 'post' })
</script>

<template>
  <span ref="host" class="prose words" dir="auto" />
</template>

<style scoped>
.words {
  font: inherit;
  color: inherit;
}
</style>
