<script setup lang="ts">
import { Globe, Lock } from '@lucide/vue'
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { RouterLink, useRoute } from 'vue-router'
import type { Note } from '@/api/gen/note'
import { usePhone } from '@/ui/media'
import { usePublicAbove } from '../sharing/queries'
import { boardOf } from '../layout/board'
import { useExpanded } from './expanded'
import { usePath } from './queries'

const DraftMark = defineAsyncComponent(() => import('./DraftMark.vue'))

const props = defineProps<{ note: Note }>()
const path = usePath(() => props.note)
const isPublic = usePublicAbove(() => props.note, () => !!props.note.parentId && !props.note.trashedAt).data
const expanded = useExpanded()
const phone = usePhone()
const whole = ref(false)
/** A long path shows only its end, until the person asks for all of it. */
const shown = computed(() => (whole.value || path.value.length <= (phone.value ? 2 : 4) ? path.value : path.value.slice(phone.value ? -1 : -3)))
const route = useRoute()
/** The rail shows where the note is, unless it is a card beside its board. */
const unfolded = computed(() => (boardOf(route) ? [] : path.value.map(({ id }) => id)))
watch(
  () => unfolded.value.join(),
  () => unfolded.value.forEach((id) => expanded.setOpen(id, true)),
  { immediate: true },
)
</script>

<template>
  <nav
    v-if="note.parentId || note.restricted || note.draft"
    class="relative mb-2 flex min-h-6 flex-wrap items-center gap-x-3 text-s text-muted"
    :aria-label="$t('tree.path')"
  >
    <ol v-if="path.length" class="flex min-w-0 flex-wrap items-center gap-x-1.5">
      <li v-if="path.length > (phone ? 2 : 4)" class="flex items-center gap-1.5">
        <button type="button" class="touch-square min-h-6 min-w-6 rounded-md hover:bg-hover hover:text-text" :aria-label="$t('tree.wholePath')" :aria-expanded="whole" @click="whole = !whole">…</button>
        <span aria-hidden="true">/</span>
      </li>
      <li v-for="{ id, title } in shown" :key="id" class="flex min-w-0 items-center gap-1.5">
        <RouterLink :to="{ name: note.trashedAt ? 'trash' : 'note', params: { id } }" class="touch flex min-h-6 max-w-56 items-center hover:text-text hover:underline">
          <bdi class="truncate">{{ title || $t('common.untitled') }}</bdi>
        </RouterLink>
        <span aria-hidden="true">/</span>
      </li>
    </ol>
    <span v-if="note.restricted" class="flex items-center gap-1"><Lock class="size-3.5" aria-hidden="true" />{{ $t('tree.restricted') }}</span>
    <DraftMark v-if="note.draft" :note="note" />
    <span v-if="isPublic && note.parentId" class="flex items-center gap-1 text-warn" data-test="public">
      <Globe class="size-3.5" aria-hidden="true" />{{ $t('tree.public') }}
    </span>
  </nav>
</template>
