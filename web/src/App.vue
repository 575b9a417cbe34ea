<script setup lang="ts">
import { useQueryClient } from '@tanstack/vue-query'
import { ConfigProvider } from 'reka-ui'
import { defineAsyncComponent, watch } from 'vue'
import { RouterView } from 'vue-router'
import { t } from './i18n'
import { useSession } from './data/session/store'
import { useSuspension } from './data/session/suspension'
import { useSettings } from './features/layout/settings'
import UnreachablePage from './pages/shell/UnreachablePage.vue'
import { useDelayed } from './ui/delayed'
import NoticeStack from './ui/NoticeStack.vue'
import { cspNonce } from './ui/nonce'
import { useNotices } from './ui/notices'
import { jaegerUrl } from './ui/traces'

const RecoveryCodes = defineAsyncComponent(() => import('./pages/sign-in/RecoveryCodes.vue'))
const SuspendedPage = defineAsyncComponent(() => import('./pages/sign-in/SuspendedPage.vue'))

const session = useSession()
const suspension = useSuspension()
const client = useQueryClient()
useSettings()
const slow = useDelayed(300)
const notices = useNotices()

// A chunk that loads late may be missing on the server because the app was updated since this page
// was opened.
addEventListener('vite:preloadError', () => {
  if (navigator.onLine) notices.show(t('app.updated'), { label: t('app.reload'), run: () => location.reload() })
})

// Restores the session when a suspended workspace is back.
watch(() => suspension.on, (on) => !on && session.phase === 'unreachable' && void session.start())

watch(() => session.user?.jaegerUrl, (url) => (jaegerUrl.value = url), { immediate: true })

// Cached answers belong to one person.
watch(
  () => session.departures,
  () => {
    client.clear()
    void import('./data/offline/kept').then(({ forgetReading }) => forgetReading())
  },
)
</script>

<template>
  <ConfigProvider :nonce="cspNonce()" :scroll-body="false">
    <SuspendedPage v-if="suspension.on && !session.user" />
    <UnreachablePage v-else-if="session.phase === 'unreachable'" />
    <p v-else-if="session.phase === 'starting' && slow" class="grid h-full place-items-center text-muted" role="status">
      {{ $t('app.starting') }}
    </p>
    <RouterView v-else-if="session.phase !== 'starting'" />
    <RecoveryCodes v-if="session.recoveryCodes" :codes="session.recoveryCodes" @done="session.recoveryCodes = undefined" />
    <NoticeStack />
  </ConfigProvider>
</template>
