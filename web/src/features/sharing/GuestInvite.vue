<script setup lang="ts">
import { useQueryClient } from '@tanstack/vue-query'
import { computed, ref } from 'vue'
import type { ShareRole } from '@/api/gen/note'
import type { InvitationWithCode } from '@/api/gen/user'
import { locale } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import { fullDate } from '@/ui/dates'
import HandOver from '@/ui/HandOver.vue'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { useAdmission } from '@/data/session/admission'
import GuestDays from './GuestDays.vue'
import { useInvitations } from './invitations'

const props = defineProps<{ email: string; noteId: string; role: ShareRole }>()
const emit = defineEmits<{ added: [] }>()
const { people } = useRuntime()
const client = useQueryClient()
const { linkFor } = useAdmission()
const attempt = useAttempt()
const days = ref(30)
const busy = ref(false)
const made = ref<InvitationWithCode>()

const { data: invitations } = useInvitations()
/** The address's open invitation. It gets the note, and keeps its link and its kind. */
const earlier = computed(() => invitations.value?.find(({ email }) => email === props.email.normalize().toLowerCase()))

async function submit() {
  busy.value = true
  await attempt(earlier.value ? () => add(earlier.value!.id) : invite)
  await client.invalidateQueries({ queryKey: keys.invitations })
  busy.value = false
}

async function add(id: string) {
  await people.sharePending(props.noteId, id, props.role)
  emit('added')
}

async function invite() {
  const { email, noteId, role } = props
  const share = { noteId, role }
  made.value = await people.invite({ email, guest: true, guestDays: days.value, share, replace: false })
}
</script>

<template>
  <div class="mt-2 rounded-lg border border-line pt-3">
    <HandOver
      v-if="made"
      :link="linkFor('invitation', made.code)"
      :label="$t('invitations.link')"
      :hint="$t(made.sent ? 'invitations.sent' : 'invitations.handOver')"
      :ends="$t('invitations.ends', { when: fullDate(made.expiresAt, locale) })"
    />
    <div v-else-if="earlier" class="flex flex-wrap items-center justify-between gap-3 px-3 pb-3">
      <p class="min-w-40 flex-1 text-s text-muted" role="status">
        {{ $t(earlier.guest ? 'guests.invitedGuest' : 'guests.invitedMember') }}
      </p>
      <AppButton kind="primary" class="min-h-10" :busy="busy" :disabled="busy" @click="submit">
        {{ $t('guests.addToInvitation') }}
      </AppButton>
    </div>
    <div v-else class="flex flex-col gap-3 px-3 pb-3">
      <p class="text-s text-muted" role="status">{{ $t('share.nobody') }} {{ $t('guests.hint') }}</p>
      <div class="flex flex-wrap items-center justify-between gap-2">
        <GuestDays v-model="days" />
        <AppButton kind="primary" class="min-h-10" :busy="busy" :disabled="busy" @click="submit">
          {{ $t('guests.invite') }}
        </AppButton>
      </div>
    </div>
  </div>
</template>
