<script setup lang="ts">
import { computed } from 'vue'
import { useWorkspace } from '@/data/session/workspace'
import { useSites } from '@/features/sharing/queries'
import { formatTime, today } from '@/lib/markdown/day'
import { problemOf, useBackupStatus } from './backup'
import NoticeBanner from './NoticeBanner.vue'

/** Tells those who manage the workspace about failed backups, paused sites and a certificate that expires. */
const { data: status } = useBackupStatus()
const problem = computed(() => problemOf(status.value))

const { data: sites } = useSites()
const paused = computed(() => sites.value?.flatMap((site) => (site.paused ? [site.name] : [])).join(', '))

const { data: workspace } = useWorkspace()
</script>

<template>
  <NoticeBanner v-if="problem" section="backup" :text="problem" :state="JSON.stringify(status)" />
  <NoticeBanner v-if="paused" section="sites" :text="$t('sites.pausedNotice', { names: paused })" :state="paused" />
  <NoticeBanner
    v-if="workspace?.certificateExpiresAt"
    section="certificate"
    :text="$t('settings.notice.certificate', { time: formatTime(workspace.certificateExpiresAt) })"
    :state="today()"
  />
</template>
