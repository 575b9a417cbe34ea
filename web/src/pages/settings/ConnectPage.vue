<script setup lang="ts">
import { computed, ref, watchEffect } from 'vue'
import { RouterLink, useRoute } from 'vue-router'
import { appsApi } from '@/api/apps'
import type { AppConsent, AppQuestion } from '@/api/gen/user'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useSubmit } from '@/ui/submit'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import { useWorkspace } from '@/data/session/workspace'
import NotePicker from '@/features/tree/NotePicker.vue'

// The authorization endpoint of OAuth. The server checks the request, and says where the browser may go.
const api = appsApi(useRuntime().send)
const session = useSession()
const workspace = useWorkspace()
watchEffect(() => (document.title = t('apps.connect')))

const request = /\?([^#]*)/.exec(useRoute().fullPath)?.[1] ?? ''
const question = ref<AppQuestion>()
const access = ref('read')
const everywhere = ref(true)
const top = ref<string | null>(null)
const { busy, failure, run } = useSubmit()
const left = ref(false)
const onDevice = computed(() => question.value?.host === 'localhost' || question.value?.host.endsWith(':'))

async function load() {
  failure.value = undefined
  try {
    question.value = await api.question(request)
    if (question.value.accesses.includes('suggest')) access.value = 'suggest'
  } catch (err) {
    failure.value = apiErrorOf(err)
  }
}
void load()

/** The page stays open if the address is that of an app on this device. */
function leave(url: string) {
  left.value = true
  location.replace(url)
}

async function allow() {
  await run(async () => {
    leave((await api.connect({ request, access: access.value as AppConsent['access'], below: everywhere.value ? undefined : top.value! })).url)
  })
}
</script>

<template>
  <main class="scroll grid h-full place-items-center px-5 py-10">
    <div class="w-full max-w-md min-w-0 [overflow-wrap:anywhere]">
      <p class="mb-8 flex items-center gap-2.5 text-s font-medium text-muted">
        <img src="/icon.svg" alt="" width="24" height="24" />{{ workspace.data.value?.title }} · {{ session.user?.email }}
      </p>
      <h1 class="mb-3 text-xl font-semibold tracking-tight text-balance">
        {{ question ? $t('apps.question', { name: question.name }) : $t('apps.connect') }}
      </h1>
      <p v-if="left" role="status">{{ $t('apps.left') }}</p>
      <form v-else-if="question" class="flex flex-col gap-5" @submit.prevent="allow">
        <div class="rounded-lg bg-warn-soft px-3 py-2.5">
          <p class="font-medium">{{ onDevice ? $t('apps.toDevice') : $t('apps.toHost', { host: question.host }) }}</p>
          <p>{{ question.publisher ? $t('apps.published', { host: question.publisher }) : $t('apps.unverified') }} {{ $t('apps.onlyIf') }}</p>
        </div>
        <fieldset class="flex flex-col gap-1">
          <legend class="mb-1 font-medium">{{ $t('apps.may') }}</legend>
          <label v-for="one in question.accesses" :key="one" class="touch flex cursor-pointer items-center gap-2">
            <input v-model="access" type="radio" name="access" class="size-4 shrink-0 accent-(--accent)" :value="one" />{{ $t(`apps.access.${one}`) }}
          </label>
          <p class="text-s text-muted">{{ $t('apps.never') }}</p>
        </fieldset>
        <fieldset class="flex min-w-0 flex-col gap-1">
          <legend class="mb-1 font-medium">{{ $t('webhooks.notes') }}</legend>
          <label v-for="all in [true, false]" :key="String(all)" class="touch flex cursor-pointer items-center gap-2">
            <input v-model="everywhere" type="radio" name="notes" class="size-4 shrink-0 accent-(--accent)" :value="all" />{{ $t(all ? 'webhooks.all' : 'webhooks.subtree') }}
          </label>
          <NotePicker v-if="!everywhere" v-model="top" class="mt-1" no-top any-role />
        </fieldset>
        <ErrorNote v-if="failure" :error="failure" />
        <div class="flex gap-2">
          <AppButton class="min-h-11 flex-1" @click="leave(question.refusalUrl)">{{ $t('common.cancel') }}</AppButton>
          <AppButton type="submit" kind="primary" class="min-h-11 flex-1" :busy="busy" :disabled="busy || (!everywhere && !top)">{{ $t('apps.allow') }}</AppButton>
        </div>
      </form>
      <template v-else-if="failure">
        <div v-if="failure.field === 'request'" role="alert">
          <p>{{ $t('apps.faulty') }}</p>
          <p class="mt-2 text-s text-muted" lang="en">{{ failure.detail }}</p>
        </div>
        <ErrorNote v-else :error="failure" :retry="failure.temporary ? load : undefined" />
        <RouterLink to="/" class="touch mt-6 inline-flex items-center font-medium text-accent underline underline-offset-2">{{ $t('apps.toNotes') }}</RouterLink>
      </template>
      <SkeletonLines v-else :rows="4" />
    </div>
  </main>
</template>
