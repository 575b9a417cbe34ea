<script setup lang="ts">
import { KeyRound } from '@lucide/vue'
import { useQuery, useQueryClient } from '@tanstack/vue-query'
import { computed, ref, useTemplateRef } from 'vue'
import { addressOf } from '@/api/base'
import type { ApiToken } from '@/api/gen/user'
import { ApiError } from '@/api/problem'
import { locale, t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import ConfirmButton from '@/ui/ConfirmButton.vue'
import { fullDate } from '@/ui/dates'
import EmptyState from '@/ui/EmptyState.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useMinute } from '@/ui/minute'
import { useNotices } from '@/ui/notices'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import TimeAgo from '@/ui/TimeAgo.vue'
import { keys } from '@/data/runtime/keys'
import { useRuntime } from '@/data/runtime'
import { useWorkspace } from '@/data/session/workspace'
import PausedNote from './PausedNote.vue'
import TokenDialog from './TokenDialog.vue'

const { people, notes } = useRuntime()
const client = useQueryClient()
const notices = useNotices()
const now = useMinute()

const list = useQuery({ queryKey: keys.tokens, queryFn: ({ signal }) => people.tokens(signal), staleTime: 0 })
const error = computed(() => (list.error.value instanceof ApiError ? list.error.value : undefined))
const tokens = computed(() => list.data.value ?? [])
const workspace = useWorkspace()
const forbidden = computed(() => !!workspace.data.value?.apiTokensForbidden)
const creating = ref(false)

const tops = computed(() => tokens.value.flatMap(({ below }) => below ?? []))
const titles = useQuery({ queryKey: computed(() => ['token-titles', tops.value]), queryFn: () => notes.titles(tops.value), enabled: computed(() => tops.value.length > 0), gcTime: 0 })
function limitsOf({ below, onlySuggest, noSharing }: ApiToken): string[] {
  const title = titles.data.value?.find(({ id }) => id === below)?.title
  const notes = below ? [title ? t('tokens.below', { title }) : t('tokens.belowOne')] : []
  return [...notes, ...(onlySuggest ? [t('tokens.onlySuggest')] : noSharing ? [t('tokens.noSharing')] : [])]
}
const assistantAddress = addressOf('/mcp')

const expired = (token: ApiToken) => Date.parse(token.expiresAt) <= Math.max(now.value, Date.now())

/** The first token replaces the button that opened the dialog. */
const button = useTemplateRef('button')
function refocus(event: Event) {
  if (!button.value) return
  event.preventDefault()
  ;(button.value.$el as HTMLElement).focus()
}

const refresh = () => client.invalidateQueries({ queryKey: keys.tokens })

async function end({ id, name }: ApiToken) {
  await people.endToken(id).finally(() => void refresh())
  notices.show(t('tokens.ended', { name }))
}
</script>

<template>
  <section class="border-t border-line py-7" aria-labelledby="tokens">
    <div class="mb-2 flex min-h-10 items-center justify-between gap-4">
      <h2 id="tokens" class="text-l font-semibold">{{ $t('tokens.title') }}</h2>
      <AppButton v-if="tokens.length && !forbidden" ref="button" @click="creating = true">{{ $t('tokens.create') }}</AppButton>
    </div>
    <p v-if="forbidden" class="text-muted">{{ $t('error.tokensForbidden') }}</p>
    <p v-else class="mb-2 text-s text-muted">{{ $t('tokens.assistants') }} <code class="select-all [overflow-wrap:anywhere]">{{ assistantAddress }}</code></p>
    <PausedNote v-if="tokens.length && !forbidden" />
    <ErrorNote v-if="error" :error="error" :title="$t('error.title.load')" :retry="list.refetch" />
    <SkeletonLines v-else-if="list.isPending.value" :rows="1" />
    <EmptyState v-else-if="!tokens.length && !forbidden" :icon="KeyRound" :text="$t('tokens.empty')">
      <AppButton kind="primary" @click="creating = true">{{ $t('tokens.create') }}</AppButton>
    </EmptyState>
    <ul v-else>
      <li v-for="token in tokens" :key="token.id" class="flex items-center gap-3 border-b border-line py-3" data-test="token">
        <div class="min-w-0 flex-1">
          <p class="font-medium [overflow-wrap:anywhere]"><bdi>{{ token.name }}</bdi></p>
          <p class="text-s text-muted">
            {{ $t(`tokens.scope.${token.scope}`) }} ·
            <template v-for="limit in limitsOf(token)" :key="limit"><bdi>{{ limit }}</bdi> · </template>
            <template v-if="token.usedAt">{{ $t('sessions.used') }} <TimeAgo :date="token.usedAt" /></template>
            <template v-else>{{ $t('tokens.unused') }}</template>
          </p>
          <p class="text-s" :class="expired(token) ? 'text-danger' : 'text-muted'">
            <time :datetime="token.expiresAt">{{ $t(expired(token) ? 'tokens.expired' : 'invitations.ends', { when: fullDate(token.expiresAt, locale) }) }}</time>
          </p>
        </div>
        <ConfirmButton
          :aria-label="$t('tokens.endOf', { name: token.name })"
          :label="$t('tokens.end')"
          :title="$t('tokens.endTitle', { name: token.name })"
          :body="$t('tokens.endBody')"
          :action="() => end(token)"
        />
      </li>
    </ul>
    <TokenDialog v-model:open="creating" @created="refresh" @closed="refocus" />
  </section>
</template>
