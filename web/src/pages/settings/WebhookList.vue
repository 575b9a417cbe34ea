<script setup lang="ts">
import { useQuery } from '@tanstack/vue-query'
import { defineAsyncComponent, ref } from 'vue'
import type { Webhook } from '@/api/gen/note'
import { webhooksApi } from '@/api/webhooks'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import PausedNote from './PausedNote.vue'
import WebhookLog from './WebhookLog.vue'

const WebhookDialog = defineAsyncComponent(() => import('./WebhookDialog.vue'))

const api = webhooksApi(useRuntime().send)
const list = useQuery({ queryKey: keys.webhooks, queryFn: ({ signal }) => api.list(signal), staleTime: 0 })
const creating = ref(false)
const shown = ref<Webhook>()
const removing = ref<Webhook>()

/** The rest of an address is often a secret. */
const hostOf = ({ url }: Webhook) => /\/\/(?:[^/?#]*@)?([^/?#]*)/.exec(url)?.[1] ?? ''

function notesOf({ noteId, noteTitle }: Webhook): string {
  if (!noteId) return t('webhooks.all')
  return noteTitle === undefined ? t('webhooks.gone') : t('webhooks.below', { title: noteTitle || t('common.untitled') })
}

async function remove() {
  await api.remove(removing.value!.id)
  await list.refetch()
}

function closeLog() {
  shown.value = undefined
  void list.refetch()
}
</script>

<template>
  <section class="border-t border-line py-7" aria-labelledby="webhooks">
    <h2 id="webhooks" class="mb-2 text-l font-semibold">{{ $t('webhooks.title') }}</h2>
    <ErrorNote v-if="list.error.value" :error="apiErrorOf(list.error.value)" :title="$t('error.title.load')" :retry="list.refetch" />
    <SkeletonLines v-else-if="!list.data.value" :rows="1" />
    <template v-else>
      <p class="text-muted">{{ $t(list.data.value.disabled ? 'webhooks.disabled' : 'webhooks.intro') }}</p>
      <PausedNote v-if="list.data.value.items.length" />
      <ul>
        <li v-for="hook in list.data.value.items" :key="hook.id" class="flex flex-wrap items-center gap-x-2 gap-y-2 border-b border-line py-3" data-test="webhook">
          <div class="min-w-48 flex-1 [overflow-wrap:anywhere]">
            <p class="font-medium">{{ hostOf(hook) }}</p>
            <p class="text-s text-muted">{{ $t(`webhooks.formats.${hook.format}`) }} · <bdi>{{ notesOf(hook) }}</bdi></p>
            <p class="text-s text-muted">{{ hook.events.map((event) => $t(`webhooks.${event}`)).join(', ') }}</p>
            <p v-if="hook.failing || hook.switchedOff" class="text-s text-danger">{{ $t(hook.switchedOff ? 'webhooks.switchedOff' : 'webhooks.failing') }}</p>
          </div>
          <AppButton :aria-label="$t('webhooks.logOf', { host: hostOf(hook) })" @click="shown = hook">{{ $t('webhooks.log') }}</AppButton>
          <AppButton :aria-label="$t('webhooks.removeOf', { host: hostOf(hook) })" @click="removing = hook">{{ $t('webhooks.remove') }}</AppButton>
        </li>
      </ul>
      <AppButton v-if="!list.data.value.disabled" class="mt-4" @click="creating = true">{{ $t('webhooks.create') }}</AppButton>
    </template>
    <WebhookDialog v-if="creating" @created="list.refetch()" @close="creating = false" />
    <WebhookLog v-if="shown" :id="shown.id" :title="$t('webhooks.logOf', { host: hostOf(shown) })" @close="closeLog" />
    <ConfirmDialog
      :open="!!removing"
      :title="$t('webhooks.removeOf', { host: removing ? hostOf(removing) : '' })"
      :body="$t('webhooks.removeBody')"
      :confirm="$t('webhooks.remove')"
      :action="remove"
      @update:open="removing = undefined"
    />
  </section>
</template>
