<script setup lang="ts">
import { Plus } from '@lucide/vue'
import { computed } from 'vue'
import IconButton from '@/ui/IconButton.vue'
import { namedAt } from '@/lib/markdown/named'
import FindPanel from '../find/FindPanel.vue'
import { selectedPicture } from '../format/picture'
import { linkAt } from '../marks/links'
import { offerBlocks } from '../menus/blocks'
import type { Bars } from './bars'
import FormatBar from './FormatBar.vue'
import { isTouch, useKeyboardHeight } from './keyboard'
import LinkCard from './LinkCard.vue'
import NoteLinkCard from './NoteLinkCard.vue'
import PictureCard from './PictureCard.vue'
import TableBar from './TableBar.vue'

/** The buttons around the text of a note. `plain` is the view for people who write the marks themselves. */
const props = defineProps<{ bars: Bars; plain: boolean }>()
const { editor, table, format, link, line, search, found } = props.bars
const keyboard = useKeyboardHeight()
const isPicture = computed(() => link.value && selectedPicture(link.value.state))
/** The address of the link at the cursor, if it leads to a note. */
const note = computed(() => {
  const place = link.value && linkAt(link.value.state)?.address
  const address = place ? link.value!.state.sliceDoc(place.from, place.to) : ''
  return namedAt(address) && address
})
</script>

<template>
  <Teleport v-if="search" :to="search.element"><FindPanel :editor="search.editor" :found="found" /></Teleport>
  <Teleport v-if="format" :to="format.element"><FormatBar :editor="format.editor" class="mb-1.5" /></Teleport>
  <div v-if="isTouch && editor" class="above-keyboard" :style="{ bottom: `${keyboard}px` }">
    <FormatBar :editor="editor" touch class="overflow-x-auto rounded-none" />
  </div>
  <template v-if="!plain">
    <Teleport v-if="table" :to="table.element"><TableBar :editor="table.editor" /></Teleport>
    <Teleport v-if="link" :to="link.element">
      <PictureCard v-if="isPicture" :editor="link.editor" :state="link.state" />
      <NoteLinkCard v-else-if="note" :editor="link.editor" :state="link.state" :address="note" />
      <LinkCard v-else :editor="link.editor" :state="link.state" />
    </Teleport>
    <Teleport v-if="line" :to="line.element">
      <IconButton
        :label="$t('editor.format.add')"
        keys="/"
        class="beside-line"
        @mousedown.prevent
        @click="offerBlocks(line.editor)"
        ><Plus class="size-4.5" aria-hidden="true"
      /></IconButton>
    </Teleport>
  </template>
</template>

<style scoped>
/* Shown while somebody writes. */
.above-keyboard {
  position: fixed;
  z-index: 25;
  inset-inline: 0;
  display: none;
}
.editor:focus-within ~ .above-keyboard,
.above-keyboard:focus-within {
  display: block;
}
.beside-line {
  position: absolute;
  inset-inline-end: 100%;
  bottom: -0.125rem;
}
</style>
