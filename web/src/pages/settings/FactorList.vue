<script setup lang="ts">
import { useQuery } from '@tanstack/vue-query'
import { ref, watch } from 'vue'
import { factorsApi, type FactorProof } from '@/api/factors'
import type { Factor, FactorOffer } from '@/api/gen/user'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useNotices } from '@/ui/notices'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import TimeAgo from '@/ui/TimeAgo.vue'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { useSession } from '@/data/session/store'
import FactorForm from '../sign-in/FactorForm.vue'
import PasswordForm from './PasswordForm.vue'

const api = factorsApi(useRuntime().send)
const session = useSession()
const notices = useNotices()

const list = useQuery({ queryKey: keys.factors, queryFn: ({ signal }) => api.list(signal), staleTime: 0 })
const have = list.data
const here = location.hostname
const kindOf = (factor: Factor) => t(factor.kind === 'app' ? 'factors.app' : 'factors.passkey')
const nameOf = (factor: Factor) => factor.name || kindOf(factor)

const adding = ref(false)
const name = ref('')
const offer = ref<FactorOffer>()
watch(adding, () => {
  name.value = ''
  offer.value = undefined
})
const removing = ref<Factor>()
const renewing = ref(false)

async function begin(password: string) {
  offer.value = await api.offer(password)
}

async function add(proof: FactorProof) {
  const { recoveryCodes } = await api.add({ name: name.value, ...proof })
  adding.value = false
  if (recoveryCodes.length) session.recoveryCodes = recoveryCodes
  else notices.show(t('factors.added'))
  await list.refetch()
}

async function remove(password: string) {
  const factor = removing.value!
  await api.remove(factor.id, password)
  removing.value = undefined
  notices.show(t('factors.removed', { name: nameOf(factor) }))
  await list.refetch()
}

async function renew(password: string) {
  session.recoveryCodes = (await api.renewRecoveryCodes(password)).recoveryCodes
  renewing.value = false
  await list.refetch()
}
</script>

<template>
  <section class="border-t border-line py-7" aria-labelledby="factors">
    <h2 id="factors" class="mb-2 text-l font-semibold">{{ $t('factors.title') }}</h2>
    <ErrorNote v-if="list.error.value" :error="apiErrorOf(list.error.value)" :title="$t('error.title.load')" :retry="list.refetch" />
    <SkeletonLines v-else-if="!have" :rows="2" />
    <template v-else>
      <p class="text-muted">{{ $t('factors.intro') }} {{ have.required ? $t('factors.required') : '' }}</p>
      <ul>
        <li v-for="factor in have.items" :key="factor.id" class="flex items-center gap-3 border-b border-line py-3" data-test="factor">
          <div class="min-w-0 flex-1 [overflow-wrap:anywhere]">
            <p class="font-medium"><bdi>{{ nameOf(factor) }}</bdi></p>
            <p class="text-s text-muted">
              <template v-if="factor.name">{{ kindOf(factor) }} · </template>
              <template v-if="factor.usedAt">{{ $t('sessions.used') }} <TimeAgo :date="factor.usedAt" /></template>
              <template v-else>{{ $t('tokens.unused') }}</template>
            </p>
            <p v-if="factor.host && factor.host !== here" class="text-s text-danger">{{ $t('factors.elsewhere', { host: factor.host }) }}</p>
            <p v-if="factor.unreadable" class="text-s text-danger">{{ $t('factors.unreadable') }}</p>
          </div>
          <AppButton :aria-label="$t('factors.removeOf', { name: nameOf(factor) })" @click="removing = factor">{{ $t('factors.remove') }}</AppButton>
        </li>
      </ul>
      <p v-if="have.items.length" class="mt-3" :class="have.recoveryCodesLeft < 3 ? 'text-danger' : 'text-muted'">{{ $t('factors.left', have.recoveryCodesLeft) }}</p>
      <div class="mt-4 flex flex-wrap gap-2">
        <AppButton @click="adding = true">{{ $t('factors.add') }}</AppButton>
        <AppButton v-if="have.items.length" @click="renewing = true">{{ $t('factors.renew') }}</AppButton>
      </div>
    </template>

    <AppDialog v-model:open="adding" :title="$t('factors.add')">
      <FactorForm v-if="offer" class="scroll px-5 pt-1 pb-5" :question="{ offer }" :answer="add" />
      <PasswordForm v-else class="px-5 pt-1 pb-5" :label="$t('factors.continue')" :action="begin">
        <div class="flex flex-col gap-1">
          <label for="factor-name" class="font-medium">{{ $t('factors.name') }}</label>
          <input id="factor-name" v-model="name" class="field" maxlength="100" autocomplete="off" />
        </div>
      </PasswordForm>
    </AppDialog>
    <AppDialog :open="!!removing" :title="$t('factors.removeOf', { name: removing ? nameOf(removing) : '' })" @update:open="removing = undefined">
      <PasswordForm class="px-5 pt-1 pb-5" :label="$t('factors.remove')" :action="remove" />
    </AppDialog>
    <AppDialog v-model:open="renewing" :title="$t('factors.renew')">
      <PasswordForm class="px-5 pt-1 pb-5" :label="$t('factors.renew')" :action="renew" />
    </AppDialog>
  </section>
</template>
