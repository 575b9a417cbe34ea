<script setup lang="ts">
import { useQuery } from '@tanstack/vue-query'
import type { Delivery } from '@/api/gen/note'
import { webhooksApi } from '@/api/webhooks'
import { locale, t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import { useAttempt } from '@/ui/attempt'
import { fullDate } from '@/ui/dates'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useNotices } from '@/ui/notices'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import TimeAgo from '@/ui/TimeAgo.vue'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'

const props = defineProps<{ id: string; title: string }>()
defineEmits<{ close: [] }>()
const api = webhooksApi(useRuntime().send)
const attempt = useAttempt()
const notices = useNotices()
const log = useQuery({ queryKey: keys.deliveries(props.id), queryFn: ({ signal }) => api.deliveries(props.id, signal), staleTime: 0, refetchInterval: 3_000 })

const titleOf = ({ noteTitle }: Delivery) => (noteTitle === undefined ? t('webhooks.gone') : noteTitle || t('common.untitled'))

function stateOf({ attempts, failure, status, nextAttemptAt }: Delivery): string {
  if (!failure) return t(attempts && !nextAttemptAt ? 'webhooks.delivered' : 'webhooks.waiting')
  const next = nextAttemptAt ? t('webhooks.next', { when: fullDate(nextAttemptAt, locale.value) }) : t('webhooks.givenUp')
  return `${t(`webhooks.failures.${failure}`, { status })} ${next}`
}

async function sendAgain({ id }: Delivery) {
  if (await attempt(() => api.sendAgain(props.id, id))) notices.show(t('webhooks.sending'))
  await log.refetch()
}
</script>

<template>
  <AppDialog open wide top :title="title" @update:open="$emit('close')">
    <div class="scroll px-5 pb-4">
      <ErrorNote v-if="log.error.value" :error="apiErrorOf(log.error.value)" :title="$t('error.title.load')" :retry="log.refetch" />
      <SkeletonLines v-else-if="!log.data.value" :rows="2" />
      <p v-else-if="!log.data.value.length" class="text-muted">{{ $t('webhooks.empty') }}</p>
      <ul v-else>
        <li v-for="one in log.data.value" :key="one.id" class="flex flex-wrap items-center gap-x-3 gap-y-2 border-t border-line py-3" data-test="delivery">
          <div class="min-w-48 flex-1 [overflow-wrap:anywhere]">
            <p class="font-medium"><bdi>{{ titleOf(one) }}</bdi></p>
            <p class="text-s text-muted">{{ $t(`webhooks.${one.event}`) }} · <TimeAgo :date="one.at" /></p>
            <p class="text-s" :class="one.failure ? 'text-danger' : 'text-muted'">{{ stateOf(one) }}</p>
          </div>
          <AppButton v-if="one.attempts" @click="sendAgain(one)">{{ $t('webhooks.sendAgain') }}</AppButton>
        </li>
      </ul>
    </div>
  </AppDialog>
</template>
