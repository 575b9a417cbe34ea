<script setup lang="ts">
import { useQuery } from '@tanstack/vue-query'
import { factorsApi } from '@/api/factors'
import { useAttempt } from '@/ui/attempt'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'

/** Whether the workspace requires a second factor. */
const api = factorsApi(useRuntime().send)
const attempt = useAttempt()
const list = useQuery({ queryKey: keys.factors, queryFn: ({ signal }) => api.list(signal), staleTime: 0 })
const have = list.data

async function choose(event: Event) {
  const box = event.target as HTMLInputElement
  await attempt(() => api.require(box.checked))
  box.checked = !!(await list.refetch()).data?.required
}
</script>

<template>
  <section class="border-t border-line py-7" aria-labelledby="factors">
    <h2 id="factors" class="mb-4 text-l font-semibold">{{ $t('factors.title') }}</h2>
    <ErrorNote v-if="list.error.value" :error="apiErrorOf(list.error.value)" :title="$t('error.title.load')" :retry="list.refetch" />
    <SkeletonLines v-else-if="!have" :rows="1" />
    <label v-else class="touch flex items-start gap-3" :class="{ 'cursor-pointer': !have.fixed }">
      <input type="checkbox" class="mt-1 size-4 shrink-0 accent-(--accent)" :checked="have.required" :disabled="have.fixed" @change="choose" />
      <span>
        <span class="font-medium">{{ $t('factors.require') }}</span>
        <span class="block text-s text-muted">{{ $t(have.fixed ? 'factors.fixed' : 'factors.requireHint') }}</span>
      </span>
    </label>
  </section>
</template>
