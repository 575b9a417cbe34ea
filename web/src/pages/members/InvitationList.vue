<script setup lang="ts">
import { MailPlus } from '@lucide/vue'
import { useQueryClient } from '@tanstack/vue-query'
import { computed, ref, useTemplateRef } from 'vue'
import type { Invitation } from '@/api/gen/user'
import { ApiError } from '@/api/problem'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import ConfirmButton from '@/ui/ConfirmButton.vue'
import EmptyState from '@/ui/EmptyState.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useNotices } from '@/ui/notices'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { keys } from '@/data/runtime/keys'
import { useRuntime } from '@/data/runtime'
import InvitationState from '@/features/sharing/InvitationState.vue'
import { useInvitations } from '@/features/sharing/invitations'
import InviteDialog from './InviteDialog.vue'

const { people } = useRuntime()
const client = useQueryClient()
const notices = useNotices()

const list = useInvitations()
const error = computed(() => (list.error.value instanceof ApiError ? list.error.value : undefined))
const open = computed(() => list.data.value ?? [])
const inviting = ref(false)

/**
 * The invite button, which gets the focus when the dialog closes. The first invitation replaces the
 * button that opened it.
 */
const button = useTemplateRef('button')
function refocus(event: Event) {
  if (!button.value) return
  event.preventDefault()
  ;(button.value.$el as HTMLElement).focus()
}

const refresh = () => client.invalidateQueries({ queryKey: keys.invitations })

async function takeBack({ id, email }: Invitation) {
  await people.uninvite(id).finally(() => void refresh())
  notices.show(t('invitations.takenBack', { email }))
}
</script>

<template>
  <section class="mb-8" aria-labelledby="invitations">
    <div class="flex min-h-10 items-center justify-between gap-4">
      <h2 id="invitations" class="text-l font-semibold">{{ $t('invitations.title') }}</h2>
      <AppButton v-if="open.length" ref="button" @click="inviting = true">{{ $t('invitations.invite') }}</AppButton>
    </div>
    <ErrorNote v-if="error" class="mt-3" :error="error" :title="$t('error.title.load')" :retry="list.refetch" />
    <SkeletonLines v-else-if="list.isPending.value" :rows="1" />
    <EmptyState v-else-if="!open.length" :icon="MailPlus" :text="$t('invitations.empty')">
      <AppButton kind="primary" @click="inviting = true">{{ $t('invitations.invite') }}</AppButton>
    </EmptyState>
    <ul v-else>
      <li v-for="invitation in open" :key="invitation.id" class="flex items-center gap-3 border-b border-line py-3" data-test="invitation">
        <div class="min-w-0 flex-1">
          <p class="font-medium [overflow-wrap:anywhere]"><bdi>{{ invitation.email }}</bdi></p>
          <InvitationState :invitation="invitation" />
        </div>
        <ConfirmButton
          :aria-label="$t('invitations.takeBackOf', { email: invitation.email })"
          :label="$t('invitations.takeBack')"
          :title="$t('invitations.takeBackTitle', { email: invitation.email })"
          :body="$t('invitations.takeBackBody')"
          :action="() => takeBack(invitation)"
        />
      </li>
    </ul>
    <InviteDialog v-model:open="inviting" @invited="refresh" @closed="refocus" />
  </section>
</template>
