<script setup lang="ts">
import { useQuery } from '@tanstack/vue-query'
import { ref } from 'vue'
import { locale } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import { useAttempt } from '@/ui/attempt'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import { fullDate } from '@/ui/dates'
import HandOver from '@/ui/HandOver.vue'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'

const { people } = useRuntime()
const attempt = useAttempt()
const { data: scim, refetch } = useQuery({ queryKey: keys.scim, queryFn: ({ signal }) => people.scim(signal) })
const token = ref('')
const ending = ref(false)

async function create() {
  await attempt(async () => (token.value = (await people.createScimToken()).token))
  await refetch()
}

async function end() {
  await people.endScimToken()
  await refetch()
}
</script>

<template>
  <section class="border-t border-line py-7" aria-labelledby="scim">
    <h2 id="scim" class="mb-2 text-l font-semibold">{{ $t('scim.title') }}</h2>
    <p class="mb-4 text-muted">{{ $t('scim.hint') }}</p>
    <template v-if="scim">
      <p v-if="scim.createdAt" class="mb-4 [overflow-wrap:anywhere]">{{ $t('scim.since', { url: scim.url, when: fullDate(scim.createdAt, locale) }) }}</p>
      <AppButton @click="scim.createdAt ? (ending = true) : create()">{{ $t(scim.createdAt ? 'scim.end' : 'scim.create') }}</AppButton>
    </template>
    <ConfirmDialog v-model:open="ending" :title="$t('scim.endTitle')" :body="$t('scim.endBody')" :confirm="$t('tokens.end')" :action="end" />
    <AppDialog :open="!!token" :title="$t('scim.title')" @update:open="token = ''">
      <HandOver :link="token" :label="$t('scim.token')" :hint="$t('tokens.handOver')" :ends="$t('scim.address', { url: scim?.url })" :copy-label="$t('tokens.copy')" :copied="$t('tokens.copied')" />
    </AppDialog>
  </section>
</template>
