<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watchEffect } from 'vue'
import type { NoteItem } from '@/api/gen/note'
import { entryOf, useNoteCache } from '@/data/cache/cache'
import { useTree } from './context'
import { useCachedNote, useLevel } from './queries'
import TreeRow from './TreeRow.vue'

/** A section, or the children of a note. */
const props = defineProps<{ of: string; depth: number; labelledBy?: string; seemsPrivate?: boolean }>()
const emit = defineEmits<{ empty: [is: boolean] }>()
const tree = useTree()
const cache = useNoteCache()
const { query, items, error } = useLevel(() => props.of)
const listed = computed(() => items.value.filter(({ id }) => !tree.hidden?.includes(id)))

/** Retired notes are folded away, unless their parent is retired, too, or the open note is in them. */
const showsRetired = ref(false)
const isFolded = ({ id, retirement }: NoteItem) =>
  !!retirement && !(retirement.inherited && props.depth) && !showsRetired.value && !tree.trail?.value.includes(id)
const shown = computed(() => listed.value.filter((item) => !isFolded(item)))
const folded = computed(() => listed.value.length - shown.value.length)
const more = computed(() => query.hasNextPage.value || !!error.value)

/** The open note, or the one above it, has a row also if it is on a page that was not read yet. */
const unread = computed(() => {
  const trail = tree.trail?.value ?? []
  const isMissing = (id: string) => !items.value.some((item) => item.id === id) && !cache.tree.known(id)
  const id = props.depth ? trail[props.depth - 1] === props.of && trail[props.depth] : trail[0]
  return id && query.hasNextPage.value && isMissing(id) ? id : undefined
})
const unreadNote = useCachedNote(() => unread.value, true)
const ahead = computed(() => {
  const note = unreadNote.value
  const belongs = note && (props.depth || props.of === (note.role === 'owner' ? 'private' : 'shared'))
  return belongs ? { ...entryOf(note), shared: false } : undefined
})

const list = useTemplateRef('list')
watchEffect(() => emit('empty', query.isSuccess.value && !listed.value.length && !more.value))

async function unfold() {
  const first = listed.value.findIndex(isFolded)
  showsRetired.value = true
  await nextTick()
  ;(list.value?.children[first] as HTMLElement | undefined)?.focus()
}

/** Reads the next page, or repeats what failed. The focus goes on to the first new row. */
async function read() {
  const had = shown.value.length
  await (error.value && !query.isFetchNextPageError.value ? query.refetch() : query.fetchNextPage())
  await nextTick()
  ;(list.value?.children[had] as HTMLElement | undefined)?.focus()
}
</script>

<template>
  <ul v-if="listed.length || more" ref="list" :role="depth ? 'group' : 'tree'" :aria-labelledby="labelledBy">
    <TreeRow
      v-for="(item, index) in shown"
      :key="item.id"
      :item="item"
      :depth="depth"
      :before="shown[index - 1]?.id"
      :stop="!depth && !index"
      :seems-private="seemsPrivate"
    />
    <li
      v-if="folded"
      role="treeitem"
      aria-selected="false"
      :tabindex="shown.length || depth ? -1 : 0"
      class="row cursor-pointer text-s text-muted -outline-offset-2"
      :style="{ paddingInlineStart: `${2 + Math.min(depth, 8) * 0.75}rem` }"
      @click="unfold"
      @keydown.enter.stop="unfold"
    >
      {{ $t('trust.folded', folded) }}
    </li>
    <li
      v-if="more"
      role="treeitem"
      aria-selected="false"
      :tabindex="shown.length || depth ? -1 : 0"
      class="row cursor-pointer text-s -outline-offset-2"
      :class="error ? 'text-danger' : 'text-muted'"
      :style="{ paddingInlineStart: `${2 + Math.min(depth, 8) * 0.75}rem` }"
      @click="read"
      @keydown.enter.stop="read"
    >
      {{ error ? `${$t('error.title.load')}. ${$t('common.retry')}` : $t(query.isFetchingNextPage.value ? 'common.loading' : 'common.more') }}
    </li>
    <TreeRow
      v-if="ahead"
      :key="ahead.id"
      :item="ahead"
      :depth="depth"
      :before="shown.at(-1)?.id"
      :stop="false"
      :seems-private="seemsPrivate"
    />
  </ul>
</template>
