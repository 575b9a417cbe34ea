<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { Note, Thread } from '@/api/gen/note'
import type { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import type { EditSession } from '@/data/saving/session'
import { needsAgreement, useThreadActions } from './actions'

/** Accepts or rejects the suggestions that are there at the click. Outdated ones stay when the others are accepted. */
const props = defineProps<{ note: Note; session: EditSession; pending: Thread[] }>()
const actions = useThreadActions(() => props.note.id)
const busy = ref(false)
const failure = shallowRef<ApiError>()

const reject = (thread: string) => actions.change((api, note) => api.resolveThread(note, thread, true))

/** Whether the others would fail, too, or the person has declined to publish. */
const endsAll = ({ status, code }: ApiError) =>
  status === 409 ? code === 'shows-withheld' : code !== 'thread-not-found'

/** Returns the threads that need the person's agreement, or none if it has ended early. */
async function each(threads: string[], action: (thread: string) => Promise<boolean>): Promise<string[]> {
  const waiting: string[] = []
  for (const thread of threads) {
    if (await action(thread)) continue
    const failed = actions.failure.value // none if the person has cancelled a question
    if (needsAgreement(failed)) waiting.push(thread)
    if (!failed || endsAll(failed)) {
      failure.value = failed
      return []
    }
  }
  return waiting
}

/** The questions come last, so that declining one leaves no other suggestion open. */
async function acceptAll(threads: string[]): Promise<void> {
  await each(await each(threads, actions.acceptUnlessInDoubt), actions.accept)
}

async function decide(accept: boolean) {
  const all = props.pending.map(({ id }) => id)
  busy.value = true
  failure.value = undefined
  await props.session.flush()
  if (accept) await acceptAll(all)
  else await each(all, reject)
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
