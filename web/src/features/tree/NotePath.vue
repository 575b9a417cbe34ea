<script setup lang="ts">
import { Lock } from '@lucide/vue'
import { watch } from 'vue'
import { RouterLink } from 'vue-router'
import type { Note } from '@/api/gen/note'
import { useExpanded } from './expanded'
import { usePath } from './queries'

const props = defineProps<{ note: Note }>()
const path = usePath(() => props.note)
const expanded = useExpanded()
// The rail shows where the note is.
watch(() => path.value.map(({ id }) => id).join(), () => path.value.forEach(({ id }) => expanded.setOpen(id, true)), { immediate: true })
</script>

<template>
  <nav v-if="note.parentId || note.restricted" class="mb-2 flex min-h-6 flex-wrap items-center gap-x-3 text-s text-muted" :aria-label="$t('tree.path')">
    <ol v-if="path.length" class="flex min-w-0 flex-wrap items-center gap-x-1.5">
      <li v-for="{ id, title } in path" :key="id" class="flex min-w-0 items-center gap-1.5">
        <RouterLink :to="{ name: 'note', params: { id } }" class="touch flex min-h-6 max-w-56 items-center hover:text-text hover:underline">
          <bdi class="truncate">{{ title || $t('common.untitled') }}</bdi>
        </RouterLink>
        <span aria-hidden="true">/</span>
      </li>
    </ol>
    <span v-if="note.restricted" class="flex items-center gap-1"><Lock class="size-3.5" aria-hidden="true" />{{ $t('tree.restricted') }}</span>
  </nav>
</template>
