<script setup lang="ts">
import { useQueryClient } from '@tanstack/vue-query'
import { ref, watch } from 'vue'
import type { Note } from '@/api/gen/note'
import { useAttempt } from '@/ui/attempt'
import { useNoteCache } from '@/data/cache/cache'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'

const props = defineProps<{ note: Note }>()
const { notes } = useRuntime()
const client = useQueryClient()
const cache = useNoteCache()
const attempt = useAttempt()
const on = ref(props.note.restricted)
watch(() => props.note.restricted, (now) => (on.value = now))

async function change() {
  const { id } = props.note
  const done = await attempt(async () => {
    await notes.restrict(id, on.value)
    cache.store(await notes.read(id))
  })
  if (!done) on.value = props.note.restricted
  await Promise.all(keys.access(id).map((queryKey) => client.invalidateQueries({ queryKey })))
}
</script>

<template>
  <label class="touch mb-4 flex gap-3">
    <input v-model="on" type="checkbox" class="mx-2 mt-1 size-4 shrink-0 accent-(--accent)" @change="change" />
    <span>
      <span class="block font-medium">{{ $t('share.restrict') }}</span>
      <span class="block text-s text-muted">{{ $t('share.restrictHint') }}</span>
    </span>
  </label>
</template>
