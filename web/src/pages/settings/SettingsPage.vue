<script setup lang="ts">
import { computed, watchEffect, type Component } from 'vue'
import { RouterLink, useRoute, useRouter } from 'vue-router'
import PageFrame from '@/features/layout/PageFrame.vue'
import PageTabs from '@/features/layout/PageTabs.vue'
import { useSession } from '@/data/session/store'
import { useWorkspace } from '@/data/session/workspace'
import { t } from '@/i18n'
import AdmissionSettings from './AdmissionSettings.vue'
import AppearanceSettings from './AppearanceSettings.vue'
import AppList from './AppList.vue'
import AppRule from './AppRule.vue'
import BackupSettings from './BackupSettings.vue'
import ConnectionChecks from './ConnectionChecks.vue'
import FactorRule from './FactorRule.vue'
import NotificationSettings from './NotificationSettings.vue'
import PasswordSettings from './PasswordSettings.vue'
import ProfileSettings from './ProfileSettings.vue'
import ScimSettings from './ScimSettings.vue'
import { sectionAt, sectionsFor, type Section } from './sections'
import SessionList from './SessionList.vue'
import SiteList from './SiteList.vue'
import TokenList from './TokenList.vue'
import WebhookList from './WebhookList.vue'

const session = useSession()
const workspace = useWorkspace()
const route = useRoute()
const router = useRouter()

const parts = computed<Record<Section, Component[]>>(() => {
  const { apiTokensForbidden, passwordSignIn } = workspace.data.value ?? {}
  return {
    'account/profile': [ProfileSettings],
    'account/notifications': [NotificationSettings],
    'account/security': [PasswordSettings, SessionList],
    'account/apps': apiTokensForbidden ? [TokenList] : [AppList, TokenList],
    'account/webhooks': [WebhookList],
    'account/appearance': [AppearanceSettings],
    'workspace/joining': [AdmissionSettings],
    'workspace/security': [...(passwordSignIn === false ? [] : [FactorRule]), ...(apiTokensForbidden ? [] : [AppRule])],
    'workspace/sites': [SiteList],
    'workspace/backup': [BackupSettings],
    'workspace/connections': [ConnectionChecks],
    'workspace/provisioning': [ScimSettings],
  }
})

const pathOf = (section: Section) => `/settings/${section}`
const usable = computed(() => sectionsFor(session.can, workspace.data.value).filter((section) => parts.value[section].length))
const current = computed(() => sectionAt(usable.value, String(route.params.area ?? ''), String(route.params.section ?? ''), route.hash))
const area = computed(() => (current.value.startsWith('account') ? 'account' : 'workspace'))
const other = computed(() => (area.value === 'account' ? 'workspace' : 'account'))
const tabs = computed(() =>
  usable.value.filter((section) => section.startsWith(area.value)).map((section) => ({ path: pathOf(section), label: t(`settings.${section.replace('/', '.')}`) })),
)

// The workspace decides which sections exist. A section reads the fragment once it is at its own path.
const arrived = computed(() => !workspace.isPending.value && route.path === pathOf(current.value))
watchEffect(() => {
  if (route.name === 'settings' && session.user && !workspace.isPending.value && !arrived.value) void router.replace({ path: pathOf(current.value), hash: route.hash })
})
</script>

<template>
  <PageFrame :title="$t(`settings.title.${area}`)">
    <template v-if="arrived">
      <PageTabs :label="$t('settings.sections')" :tabs="tabs" />
      <div :key="current" class="*:first:border-t-0">
        <component :is="part" v-for="(part, index) in parts[current]" :key="index" />
      </div>
      <footer v-if="session.can('manage-settings')" class="flex justify-between gap-4 border-t border-line py-4 text-s text-muted">
        <RouterLink :to="`/settings/${other}`" class="touch flex items-center text-accent underline underline-offset-2">{{ $t(`rail.settings.${other}`) }}</RouterLink>
        <span v-if="session.user?.version" class="flex items-center">Noteworks {{ session.user.version }}</span>
      </footer>
    </template>
  </PageFrame>
</template>
