<script setup lang="ts">
import { computed, nextTick, useTemplateRef, watchEffect } from 'vue'
import { useTree } from './context'
import { useLevel } from './queries'
import TreeRow from './TreeRow.vue'

/** A section, or the children of a note. */
const props = defineProps<{ of: string; depth: number; labelledBy?: string }>()
const emit = defineEmits<{ empty: [is: boolean] }>()
const tree = useTree()
const { query, items, error } = useLevel(() => props.of)
const shown = computed(() => items.value.filter(({ id }) => !tree.hidden?.includes(id)))
const more = computed(() => query.hasNextPage.value || !!error.value)
const list = useTemplateRef('list')
watchEffect(() => emit('empty', query.isSuccess.value && !shown.value.length && !more.value))

/** Reads the next page, or repeats what failed. The focus goes on to the first new row. */
async function read() {
  const had = shown.value.length
  await (error.value && !query.isFetchNextPageError.value ? query.refetch() : query.fetchNextPage())
  await nextTick()
  ;(list.value?.children[had] as HTMLElement | undefined)?.focus()
}
</script>

<template>
  <ul v-if="shown.length || more" ref="list" :role="depth ? 'group' : 'tree'" :aria-labelledby="labelledBy">
    <TreeRow v-for="(item, index) in shown" :key="item.id" :item="item" :depth="depth" :before="shown[index - 1]?.id" :stop="!depth && !index" />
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
  </ul>
</template>
