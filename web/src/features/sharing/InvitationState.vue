<script setup lang="ts">
import type { Invitation } from '@/api/gen/user'
import { locale } from '@/i18n'
import { fullDate } from '@/ui/dates'

/** The kind of an invitation, its end, and what became of its e-mail. */
defineProps<{ invitation: Invitation }>()
</script>

<template>
  <p class="text-s text-muted">
    <template v-if="invitation.guest">{{ $t('members.guest') }} · </template>
    <time :datetime="invitation.expiresAt">
      {{ $t('invitations.ends', { when: fullDate(invitation.expiresAt, locale) }) }}
    </time>
    <template v-if="invitation.mail">
      ·
      <span :class="{ 'text-danger': invitation.mail === 'failed' }">
        {{ $t(`invitations.mail.${invitation.mail}`) }}
      </span>
    </template>
  </p>
</template>
