<script setup lang="ts">
import { onScopeDispose } from 'vue'
import { backoff } from '@/api/live/backoff'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useSession } from '@/data/session/store'

const session = useSession()
let attempt = 0
let timer: ReturnType<typeof setTimeout>
let gone = false

function plan() {
  clearTimeout(timer)
  timer = setTimeout(again, Math.max(session.failure?.retryAfter ?? 0, 1_000 + backoff(attempt++)))
}
async function again() {
  clearTimeout(timer)
  await session.start()
  if (session.phase === 'unreachable' && !gone) plan()
}
plan()
addEventListener('online', again)
onScopeDispose(() => {
  gone = true
  clearTimeout(timer)
  removeEventListener('online', again)
})
</script>

<template>
  <main class="grid h-full place-items-center p-6">
    <ErrorNote
      v-if="session.failure"
      class="max-w-md"
      :error="session.failure"
      :title="$t('error.title.start')"
      :retry="again"
      safe
    />
  </main>
</template>
