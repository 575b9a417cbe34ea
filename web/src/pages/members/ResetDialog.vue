<script setup lang="ts">
import type { PasswordResetCode, User } from '@/api/gen/user'
import { locale } from '@/i18n'
import AppDialog from '@/ui/AppDialog.vue'
import { fullDate } from '@/ui/dates'
import { useAdmission } from '@/data/session/admission'
import HandOver from '@/ui/HandOver.vue'

defineProps<{ person: User; made: PasswordResetCode }>()
const open = defineModel<boolean>('open', { required: true })
const { linkFor } = useAdmission()
</script>

<template>
  <AppDialog v-model:open="open" :title="$t('reset.made', { name: person.name })">
    <HandOver
      :link="linkFor('reset', made.code)"
      :label="$t('reset.link')"
      :hint="$t('reset.handOver', { name: person.name })"
      :ends="$t('invitations.ends', { when: fullDate(made.expiresAt, locale) })"
    />
  </AppDialog>
</template>
