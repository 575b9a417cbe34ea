<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { Note, Thread } from '@/api/gen/note'
import type { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import type { EditSession } from '@/data/saving/session'
import { useThreadActions } from './actions'

/** Accepts or rejects the suggestions that are there at the click. Outdated ones stay when the others are accepted. */
const props = defineProps<{ note: Note; session: EditSession; pending: Thread[] }>()
const actions = useThreadActions(() => props.note.id)
const busy = ref(false)
const failure = shallowRef<ApiError>()

async function decide(accept: boolean) {
  const all = [...props.pending]
  busy.value = true
  failure.value = undefined
  await props.session.flush()
  for (const [at, { id: thread }] of all.entries()) {
    if (accept) await actions.accept(thread, undefined, all.slice(at + 1))
    else await actions.change((api, note) => api.resolveThread(note, thread, true))
    const failed = actions.failure.value
    if (failed && failed.status !== 409 && failed.code !== 'thread-not-found') failure.value = failed
    if (failure.value) break
  }
  busy.value = false
}
</script>

<template>
  <div v-if="pending.length > 1 || busy" class="flex flex-wrap items-center gap-2">
    <span class="w-full text-s text-muted">{{ $t('suggestions.count', pending.length) }}</span>
    <AppButton :disabled="busy" @click="decide(true)">{{ $t('suggestions.acceptAll') }}</AppButton>
    <AppButton :disabled="busy" @click="decide(false)">{{ $t('suggestions.rejectAll') }}</AppButton>
  </div>
  <ErrorNote v-if="failure" :error="failure" />
</template>
