<script setup lang="ts">
import { useQuery } from '@tanstack/vue-query'
import { appsApi } from '@/api/apps'
import type { App } from '@/api/gen/user'
import { t } from '@/i18n'
import ConfirmButton from '@/ui/ConfirmButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useNotices } from '@/ui/notices'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import TimeAgo from '@/ui/TimeAgo.vue'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import PausedNote from './PausedNote.vue'

const { send, people } = useRuntime()
const api = appsApi(send)
const notices = useNotices()
const list = useQuery({ queryKey: keys.apps, queryFn: ({ signal }) => api.list(signal), staleTime: 0 })
const have = list.data

async function end({ id, name }: App) {
  await people.endToken(id).finally(() => void list.refetch())
  notices.show(t('apps.ended', { name }))
}
</script>

<template>
  <section class="border-t border-line py-7" aria-labelledby="apps">
    <h2 id="apps" class="mb-2 text-l font-semibold">{{ $t('apps.title') }}</h2>
    <ErrorNote v-if="list.error.value" :error="apiErrorOf(list.error.value)" :title="$t('error.title.load')" :retry="list.refetch" />
    <SkeletonLines v-else-if="!have" :rows="1" />
    <template v-else>
      <p v-if="have.forbidden" class="text-muted">{{ $t('apps.forbidden') }}</p>
      <p v-else class="text-muted">
        {{ $t('apps.intro') }} <code class="font-mono text-s text-text select-all [overflow-wrap:anywhere]">{{ have.url }}</code>
      </p>
      <PausedNote v-if="have.items.length" />
      <ul>
        <li v-for="app in have.items" :key="app.id" class="flex items-center gap-3 border-b border-line py-3" data-test="app">
          <div class="min-w-0 flex-1 [overflow-wrap:anywhere]">
            <p class="font-medium"><bdi>{{ app.name }}</bdi></p>
            <p class="text-s text-muted">{{ $t(`apps.access.${app.access}`) }} · {{ $t(app.below ? 'webhooks.subtree' : 'webhooks.all') }}</p>
            <p class="text-s text-muted">
              {{ app.host }} ·
              <template v-if="app.usedAt">{{ $t('sessions.used') }} <TimeAgo :date="app.usedAt" /></template>
              <template v-else>{{ $t('tokens.unused') }}</template>
            </p>
          </div>
          <ConfirmButton
            :aria-label="$t('apps.endOf', { name: app.name })"
            :label="$t('apps.end')"
            :title="$t('apps.endTitle', { name: app.name })"
            :body="$t('apps.endBody')"
            :action="() => end(app)"
          />
        </li>
      </ul>
    </template>
  </section>
</template>
