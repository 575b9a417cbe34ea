<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { InvitationWithCode } from '@/api/gen/user'
import { locale, t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import { fullDate } from '@/ui/dates'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useRuntime } from '@/data/runtime'
import { useWorkspace } from '@/data/session/workspace'
import GuestDays from '@/features/sharing/GuestDays.vue'
import { useAdmission } from '@/data/session/admission'
import HandOver from '@/ui/HandOver.vue'
import { useSubmit } from '@/ui/submit'
import { addressesIn, skippedIn } from './addresses'
import NewInvitations from './NewInvitations.vue'

const emit = defineEmits<{ invited: [] }>()
const open = defineModel<boolean>('open', { required: true })
const { people } = useRuntime()
const { linkFor } = useAdmission()
const { data: workspace } = useWorkspace()

const text = ref('')
const addresses = computed(() => addressesIn(text.value))
const guest = ref(false)
const days = ref(30)
const { busy, failure, run } = useSubmit()
/** The server returns each code only once; they are kept while the dialog is open. */
const made = ref<InvitationWithCode[]>([])
const refused = ref<{ email: string; why: string }[]>([])
/** Addresses with an open invitation, which only a second click replaces. */
const invited = ref<string[]>([])
const finished = ref(false)

const single = computed(() => {
  const isAll = finished.value && !refused.value.length && !invited.value.length
  return isAll && made.value.length === 1 ? made.value[0] : undefined
})

watch(open, (now) => {
  if (!now) return
  text.value = ''
  made.value = []
  refused.value = []
  invited.value = []
  failure.value = undefined
  finished.value = false
})

/** After a failure, the field keeps the addresses that have no invitation yet. */
const submit = () =>
  run(async () => {
    const left = [...addresses.value]
    const skipped = left.length ? skippedIn(text.value) : [text.value.trim()]
    refused.value = skipped.map((email) => ({ email, why: t('invitations.noAddress') }))
    invited.value = []
    try {
      for (; left.length && open.value; left.shift()) await invite(left[0]!)
      finished.value = made.value.length > 0
    } catch (err) {
      text.value = [...left, ...skipped].join('\n')
      throw err
    } finally {
      emit('invited')
    }
  })

const replaceInvited = () =>
  run(async () => {
    try {
      for (; invited.value.length && open.value; invited.value.shift()) await invite(invited.value[0]!, true)
      finished.value = made.value.length > 0
    } finally {
      emit('invited')
    }
  })

async function invite(email: string, replace = false) {
  try {
    made.value.push(await people.invite({ email, replace, ...(guest.value && { guest: true, guestDays: days.value }) }))
  } catch (err) {
    const { code, field } = apiErrorOf(err)
    if (field !== 'email') throw err
    if (code === 'already-invited') return void invited.value.push(email)
    refused.value.push({ email, why: t(code === 'already-member' ? 'invitations.member' : 'error.field.email') })
  }
}
</script>

<template>
  <AppDialog v-model:open="open" :title="single ? $t('invitations.made', { email: single.email }) : $t('invitations.invite')">
    <HandOver
      v-if="single"
      :link="linkFor('invitation', single.code)"
      :label="$t('invitations.link')"
      :hint="$t(single.sent ? 'invitations.sent' : 'invitations.handOver')"
      :ends="$t('invitations.ends', { when: fullDate(single.expiresAt, locale) })"
    />
    <div v-else class="scroll flex min-h-0 flex-col gap-3 px-5 pt-1 pb-5">
      <form v-if="!finished" class="flex flex-col gap-3" @submit.prevent="submit">
        <label for="invite-email" class="font-medium">{{ $t('invitations.addresses') }}</label>
        <textarea
          id="invite-email"
          v-model="text"
          class="field py-2"
          rows="4"
          inputmode="email"
          autocomplete="off"
          spellcheck="false"
          required
          :readonly="busy"
          :aria-invalid="refused.length > 0 || undefined"
          aria-describedby="invite-hint"
        />
        <p id="invite-hint" class="text-s text-muted">{{ $t(workspace?.sendsMail ? 'invitations.hintSent' : 'invitations.hint') }}</p>
        <label class="touch flex cursor-pointer items-start gap-3">
          <input v-model="guest" type="checkbox" class="mt-1 size-4 accent-(--accent)" />
          <span><span class="font-medium">{{ $t('guests.as') }}</span><span class="block text-s text-muted">{{ $t('guests.hint') }}</span></span>
        </label>
        <GuestDays v-if="guest" v-model="days" />
        <AppButton type="submit" kind="primary" class="min-h-10 w-fit" :busy="busy" :disabled="busy">{{ $t('invitations.make', addresses.length || 1) }}</AppButton>
      </form>
      <ErrorNote v-if="failure" :error="failure" />
      <div v-if="invited.length" role="alert" class="flex flex-col gap-2 rounded-lg bg-warn-soft px-3 py-2.5">
        <p class="[overflow-wrap:anywhere]">
          {{ $t('invitations.already', { emails: invited.join(', ') }) }}
          {{ $t(guest ? 'invitations.replacingByGuest' : 'invitations.replacingByMember') }}
        </p>
        <AppButton class="w-fit" :disabled="busy" @click="replaceInvited">
          {{ $t('invitations.replace', invited.length) }}
        </AppButton>
      </div>
      <p v-if="made.length" role="status" class="font-medium">{{ $t('invitations.count', made.length) }}</p>
      <template v-if="made.length && !busy">
        <p class="text-muted">{{ $t(made[0]!.sent ? 'invitations.allSent' : 'invitations.handOverAll') }}</p>
        <NewInvitations :invitations="made" />
      </template>
      <div v-if="refused.length" role="alert" class="text-danger [overflow-wrap:anywhere]">
        <p v-for="{ email, why } in refused" :key="email"><bdi class="font-medium">{{ email }}</bdi>: {{ why }}</p>
      </div>
    </div>
  </AppDialog>
</template>
