<script setup lang="ts">
import { useQuery } from '@tanstack/vue-query'
import { computed, ref, watch } from 'vue'
import type { JoinLinkWithCode } from '@/api/gen/user'
import { locale, t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import ConfirmButton from '@/ui/ConfirmButton.vue'
import { fullDate } from '@/ui/dates'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useNotices } from '@/ui/notices'
import { keys } from '@/data/runtime/keys'
import { useRuntime } from '@/data/runtime'
import { useAdmission } from '@/data/session/admission'
import HandOver from '@/ui/HandOver.vue'
import { useSubmit } from '@/ui/submit'

const { people } = useRuntime()
const { linkFor } = useAdmission()
const notices = useNotices()

const list = useQuery({ queryKey: keys.joinLinks, queryFn: ({ signal }) => people.joinLinks(signal) })
const current = computed(() => list.data.value?.[0])

const lifetimes = [1, 7, 30]
const open = ref(false)
const days = ref(7)
const { busy, failure, run } = useSubmit()
/** The server returns the code only once; it is kept while the dialog is open. */
const made = ref<JoinLinkWithCode>()
watch(open, () => (made.value = failure.value = undefined))

const create = () =>
  run(async () => {
    made.value = await people.createJoinLink(days.value)
    await list.refetch()
  })

async function end(id: string) {
  await people.endJoinLink(id).finally(() => void list.refetch())
  notices.show(t('joinLink.ended'))
}
</script>

<template>
  <section class="mb-8" aria-labelledby="join-link">
    <div class="flex min-h-10 flex-wrap items-center gap-2">
      <h2 id="join-link" class="me-auto text-l font-semibold">{{ $t('joinLink.title') }}</h2>
      <ConfirmButton
        v-if="current"
        :label="$t('links.end')"
        :title="$t('links.endTitle')"
        :body="$t('links.endBody')"
        :action="() => end(current!.id)"
      />
      <AppButton @click="open = true">{{ $t(current ? 'joinLink.replace' : 'joinLink.create') }}</AppButton>
    </div>
    <ErrorNote v-if="list.error.value" class="mt-3" :error="apiErrorOf(list.error.value)" :title="$t('error.title.load')" :retry="list.refetch" />
    <p v-else class="mt-1 text-muted">{{ current ? $t('joinLink.works', { when: fullDate(current.expiresAt, locale) }) : $t('joinLink.intro') }}</p>
    <AppDialog v-model:open="open" :title="$t('joinLink.title')">
      <HandOver
        v-if="made"
        :link="linkFor('invitation', made.code)"
        :label="$t('joinLink.title')"
        :hint="$t('invitations.handOver')"
        :ends="$t('invitations.ends', { when: fullDate(made.expiresAt, locale) })"
      />
      <form v-else class="flex flex-col gap-3 px-5 pt-1 pb-5" @submit.prevent="create">
        <p class="text-muted">{{ $t('joinLink.hint') }} <template v-if="current">{{ $t('joinLink.replaces') }}</template></p>
        <label for="join-expiry" class="font-medium">{{ $t('links.expiry') }}</label>
        <select id="join-expiry" v-model="days" class="field">
          <option v-for="n in lifetimes" :key="n" :value="n">{{ $t('links.days', n) }}</option>
        </select>
        <ErrorNote v-if="failure" :error="failure" />
        <AppButton type="submit" kind="primary" class="min-h-10 w-fit" :busy="busy" :disabled="busy">{{ $t('links.create') }}</AppButton>
      </form>
    </AppDialog>
  </section>
</template>
