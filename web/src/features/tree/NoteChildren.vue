<script setup lang="ts">
import { Lock, Plus } from '@lucide/vue'
import { computed, ref } from 'vue'
import { RouterLink } from 'vue-router'
import type { Note } from '@/api/gen/note'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useCreating } from './creating'
import NoteLabel from './NoteLabel.vue'
import { canAddBelow, useLevel } from './queries'
import TemplateMenu from './TemplateMenu.vue'

/** `unlisted` means that a table or a board shows the children. */
const props = defineProps<{ note: Note; unlisted?: boolean }>()
const creating = useCreating()
const { query, items, error } = useLevel(() => props.note.id, () => props.note.hasChildren && !props.unlisted)
const showsRetired = ref(false)
const shown = computed(() => items.value.filter((item) => showsRetired.value || item.retirement?.inherited !== false))
</script>

<template>
  <section
    v-if="note.hasChildren || canAddBelow(note)"
    class="mt-8"
    :class="!!items.length && 'border-t border-line pt-4'"
    :aria-label="$t('tree.children')"
  >
    <h2 v-if="items.length" class="mb-1 text-s font-medium text-muted">{{ $t('tree.children') }}</h2>
    <ul v-if="items.length" class="-mx-2.5">
      <li v-for="{ id, title, restricted, retirement } in shown" :key="id">
        <RouterLink :to="{ name: 'note', params: { id } }" class="row">
          <NoteLabel :title="title" />
          <Lock v-if="restricted" class="size-3.5 shrink-0 text-muted" role="img" :aria-label="$t('tree.restricted')" />
          <span v-if="retirement?.inherited === false" class="text-s text-muted">{{ $t('trust.retired') }}</span>
        </RouterLink>
      </li>
    </ul>
    <ErrorNote v-if="error" :error="error" :title="$t('error.title.load')" :retry="query.refetch" />
    <div class="-mx-2.5 flex flex-wrap items-center text-s text-muted">
      <button v-if="shown.length < items.length" type="button" class="row" @click="showsRetired = true">
        {{ $t('trust.folded', items.length - shown.length) }}
      </button>
      <button v-if="items.length && query.hasNextPage.value" type="button" class="row" @click="query.fetchNextPage()">{{ $t('common.more') }}</button>
      <template v-if="canAddBelow(note)">
        <button type="button" class="row" @click="creating.below(note)"><Plus class="size-4" aria-hidden="true" />{{ $t('tree.add') }}</button>
        <TemplateMenu :parent="note" />
      </template>
    </div>
  </section>
</template>
