<script setup lang="ts">
import { keepPreviousData, useQuery } from '@tanstack/vue-query'
import { computed, ref, shallowRef, useId } from 'vue'
import type { NoteItem } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useRuntime } from '@/data/runtime'

/** Narrows a token to one note with those below it, and one that `writes` to less than its person may do. */
defineProps<{ writes: boolean }>()
const below = defineModel<string | undefined>('below')
const onlySuggest = defineModel<boolean | undefined>('onlySuggest')
const noSharing = defineModel<boolean | undefined>('noSharing')
const { notes } = useRuntime()
const id = useId()

const words = ref('')
const found = useQuery({
  queryKey: computed(() => ['token-notes', words.value.trim()]),
  queryFn: ({ signal }) => notes.list(words.value.trim() ? { q: words.value.trim(), limit: 30 } : { parent: 'none', limit: 30 }, signal),
  placeholderData: keepPreviousData,
  gcTime: 0,
})
const error = computed(() => (found.error.value instanceof ApiError ? found.error.value : undefined))
/** The chosen note stays in the list, whatever is searched for. */
const chosen = shallowRef<NoteItem>()
const offered = computed(() => [...(chosen.value ? [chosen.value] : []), ...(found.data.value?.items ?? []).filter((note) => note.id !== chosen.value?.id)])
const choice = computed({
  get: () => below.value ?? '',
  set(note) {
    chosen.value = offered.value.find(({ id }) => id === note)
    below.value = note || undefined
  },
})
</script>

<template>
  <div class="flex flex-col gap-4">
    <div class="flex flex-col gap-1">
      <label :for="id" class="font-medium">{{ $t('tokens.notes') }}</label>
      <select :id="id" v-model="choice" class="field">
        <option value="">{{ $t('tokens.allNotes') }}</option>
        <option v-for="note in offered" :key="note.id" :value="note.id">{{ $t('tokens.below', { title: note.title || $t('common.untitled') }) }}</option>
      </select>
      <input v-model="words" type="search" class="field" maxlength="200" :aria-label="$t('tokens.findNote')" :placeholder="$t('tokens.findNote')" @keydown.enter.prevent />
      <ErrorNote v-if="error" :error="error" :retry="found.refetch" />
    </div>
    <div v-if="writes" class="flex flex-col gap-1">
      <label class="touch flex items-center gap-2"><input v-model="onlySuggest" type="checkbox" class="size-4 shrink-0 accent-(--accent)" />{{ $t('tokens.onlySuggest') }}</label>
      <label v-if="!onlySuggest" class="touch flex items-center gap-2"><input v-model="noSharing" type="checkbox" class="size-4 shrink-0 accent-(--accent)" />{{ $t('tokens.noSharing') }}</label>
    </div>
  </div>
</template>
