<script setup lang="ts">
import { Mail, X } from '@lucide/vue'
import { useQueryClient } from '@tanstack/vue-query'
import type { ShareRole } from '@/api/gen/note'
import type { PendingShare } from '@/api/gen/user'
import { useAttempt } from '@/ui/attempt'
import IconButton from '@/ui/IconButton.vue'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import InvitationState from './InvitationState.vue'
import RoleSelect from './RoleSelect.vue'

/** An invited person who gets the note when they join. */
const props = defineProps<{ noteId: string; share: PendingShare; canShare: boolean }>()
const { people } = useRuntime()
const client = useQueryClient()
const attempt = useAttempt()

async function change(role?: ShareRole) {
  const { noteId, share } = props
  const { id } = share.invitation
  await attempt(() => (role ? people.sharePending(noteId, id, role) : people.unsharePending(noteId, id)))
  await client.invalidateQueries({ queryKey: keys.pendingShares(noteId) })
}
</script>

<template>
  <li class="flex flex-wrap items-center gap-x-3 py-1.5" data-test="pending-share">
    <span class="inline-flex size-8 shrink-0 items-center justify-center text-muted">
      <Mail class="size-4" aria-hidden="true" />
    </span>
    <div class="min-w-32 flex-1">
      <p class="[overflow-wrap:anywhere]">
        <bdi class="font-medium">{{ share.invitation.email }}</bdi>
        <span class="text-muted"> ({{ $t(share.above ? 'share.invitedAbove' : 'share.invited') }})</span>
      </p>
      <InvitationState :invitation="share.invitation" />
    </div>
    <div v-if="canShare && !share.above" class="ms-auto flex items-center gap-1">
      <RoleSelect
        :model-value="share.role as ShareRole"
        :label="$t('share.roleOf', { name: share.invitation.email })"
        @update:model-value="change"
      />
      <IconButton :label="$t('share.remove', { name: share.invitation.email })" @click="change()">
        <X class="size-4" aria-hidden="true" />
      </IconButton>
    </div>
    <span v-else class="ms-auto px-2 text-s text-muted">{{ $t(`share.can.${share.role}`) }}</span>
  </li>
</template>
