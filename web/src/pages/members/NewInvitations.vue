<script setup lang="ts">
import { Check, Copy } from '@lucide/vue'
import { reactive } from 'vue'
import type { InvitationWithCode } from '@/api/gen/user'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import { copyText } from '@/ui/clipboard'
import { useNotices } from '@/ui/notices'
import { useAdmission } from '@/data/session/admission'

/** The links of new invitations, which the server returns only once. */
const props = defineProps<{ invitations: InvitationWithCode[] }>()
const { linkFor } = useAdmission()
const notices = useNotices()
const copied = reactive(new Set<string>())
const linkOf = ({ code }: InvitationWithCode) => linkFor('invitation', code)

async function copy(invitation: InvitationWithCode) {
  if (!(await copyText(linkOf(invitation)))) return
  copied.add(invitation.id)
  notices.say(t('note.linkCopied'))
}

async function copyAll() {
  const lines = props.invitations.map((invitation) => `${invitation.email}\t${linkOf(invitation)}`)
  if (await copyText(lines.join('\n'))) notices.show(t('invitations.copied'))
}
</script>

<template>
  <ul :aria-label="$t('invitations.links')">
    <li v-for="one in invitations" :key="one.id" class="flex items-center gap-3 border-b border-line py-2">
      <div class="min-w-0 flex-1">
        <p class="font-medium [overflow-wrap:anywhere]">
          <bdi>{{ one.email }}</bdi>
        </p>
        <p class="truncate font-mono text-s text-muted select-all" dir="ltr">{{ linkOf(one) }}</p>
      </div>
      <AppButton class="shrink-0" :aria-label="$t('invitations.copyOf', { email: one.email })" @click="copy(one)">
        <component :is="copied.has(one.id) ? Check : Copy" class="size-4" aria-hidden="true" />
        {{ $t('note.copyLink') }}
      </AppButton>
    </li>
  </ul>
  <AppButton class="min-h-10 w-fit shrink-0" @click="copyAll">
    <Copy class="size-4" aria-hidden="true" />{{ $t('invitations.copy') }}
  </AppButton>
</template>
