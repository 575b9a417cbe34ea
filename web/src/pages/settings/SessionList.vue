<script setup lang="ts">
import { useQuery, useQueryClient } from '@tanstack/vue-query'
import { computed } from 'vue'
import type { OpenSession } from '@/api/gen/user'
import { ApiError } from '@/api/problem'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useNotices } from '@/ui/notices'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import TimeAgo from '@/ui/TimeAgo.vue'
import { keys } from '@/data/runtime/keys'
import { useRuntime } from '@/data/runtime'
import { browserOf } from '@/data/session/browser'

const { people } = useRuntime()
const client = useQueryClient()
const notices = useNotices()
const attempt = useAttempt()

const list = useQuery({ queryKey: keys.sessions, queryFn: ({ signal }) => people.sessions(signal), staleTime: 0 })
const error = computed(() => (list.error.value instanceof ApiError ? list.error.value : undefined))
const sessions = computed(() => list.data.value ?? [])

function nameOf({ agent }: OpenSession): string {
  const { browser, system } = browserOf(agent)
  if (!browser) return t('sessions.unknown')
  return system ? t('sessions.browser', { browser, system }) : browser
}

async function end(session: OpenSession) {
  if (await attempt(() => people.endSession(session.id))) notices.show(t('sessions.ended', { name: nameOf(session) }))
  await client.invalidateQueries({ queryKey: keys.sessions })
}

async function endOthers() {
  if (await attempt(() => people.endOtherSessions())) notices.show(t('sessions.othersEnded'))
  await client.invalidateQueries({ queryKey: keys.sessions })
}
</script>

<template>
  <section class="border-t border-line py-7" aria-labelledby="sessions">
    <h2 id="sessions" class="mb-2 text-l font-semibold">{{ $t('sessions.title') }}</h2>
    <ErrorNote v-if="error" :error="error" :title="$t('error.title.load')" :retry="list.refetch" />
    <SkeletonLines v-else-if="list.isPending.value" :rows="2" />
    <ul v-else class="mb-4">
      <li v-for="session in sessions" :key="session.id" class="flex items-center gap-3 border-b border-line py-3" data-test="session">
        <div class="min-w-0 flex-1">
          <p class="font-medium [overflow-wrap:anywhere]"><bdi>{{ nameOf(session) }}</bdi></p>
          <p class="text-s text-muted">
            <template v-if="session.current">{{ $t('sessions.here') }}</template>
            <template v-else>{{ $t('sessions.used') }} <TimeAgo :date="session.usedAt" /></template>
            <template v-if="session.address"> · <bdi>{{ session.address }}</bdi></template>
          </p>
        </div>
        <AppButton v-if="!session.current" :aria-label="$t('sessions.endOf', { name: nameOf(session) })" @click="end(session)">{{ $t('sessions.end') }}</AppButton>
      </li>
    </ul>
    <AppButton v-if="sessions.length > 1" kind="danger" @click="endOthers">{{ $t('sessions.endOthers') }}</AppButton>
  </section>
</template>
