<script setup lang="ts">
import { useQuery } from '@tanstack/vue-query'
import { ref } from 'vue'
import { appsApi } from '@/api/apps'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'

/** Whether the workspace allows connected apps. */
const api = appsApi(useRuntime().send)
const attempt = useAttempt()
const list = useQuery({ queryKey: keys.apps, queryFn: ({ signal }) => api.list(signal), staleTime: 0 })
const have = list.data
const forbidding = ref(false)

async function allow(allowed: boolean) {
  await api.allow(allowed)
  await list.refetch()
}
</script>

<template>
  <section class="border-t border-line py-7" aria-labelledby="apps">
    <h2 id="apps" class="mb-2 text-l font-semibold">{{ $t('apps.title') }}</h2>
    <ErrorNote v-if="list.error.value" :error="apiErrorOf(list.error.value)" :title="$t('error.title.load')" :retry="list.refetch" />
    <SkeletonLines v-else-if="!have" :rows="1" />
    <template v-else>
      <p class="mb-4 text-muted">{{ $t(have.forbidden ? 'apps.forbidden' : 'apps.allowed') }}</p>
      <AppButton v-if="have.forbidden" @click="attempt(() => allow(true))">{{ $t('apps.allowAll') }}</AppButton>
      <AppButton v-else @click="forbidding = true">{{ $t('apps.forbidAll') }}</AppButton>
    </template>
    <ConfirmDialog v-model:open="forbidding" :title="$t('apps.forbidAll')" :body="$t('apps.forbidBody')" :confirm="$t('apps.forbid')" :action="() => allow(false)" />
  </section>
</template>
