<script setup lang="ts">
import { Bell } from '@lucide/vue'
import { watch } from 'vue'
import { RouterLink } from 'vue-router'
import { t } from '@/i18n'
import { useNotices } from '@/ui/notices'
import { useNotifications } from './queries'

/** Leads to the notifications, and says how many are unread. `compact` shows only the icon and the number. */
defineProps<{ compact?: boolean }>()
const { unread } = useNotifications()
const notices = useNotices()
/** Up to where the server counts. */
const most = 100

watch(unread, (now, before) => {
  if (now > before) notices.say(t('inbox.news', now))
  void navigator.setAppBadge?.(now).catch(() => undefined) // on the icon of the installed app, where there are any
})
</script>

<template>
  <RouterLink
    :to="{ name: 'inbox' }"
    class="row"
    :class="compact && 'touch-square justify-center gap-1!'"
    active-class="bg-accent-soft font-medium"
  >
    <Bell class="size-4.5 shrink-0 text-muted" aria-hidden="true" />
    <span :class="compact ? 'sr-only' : 'flex-1'">{{ $t('inbox.title') }}</span>
    <span v-if="unread" class="rounded-full bg-accent px-1.5 text-s text-accent-text tabular-nums" data-test="unread">
      {{ unread < most ? unread : `${most - 1}+` }}<span class="sr-only"> {{ $t('inbox.unread') }}</span>
    </span>
  </RouterLink>
</template>
