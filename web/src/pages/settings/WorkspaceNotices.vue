<script setup lang="ts">
import { computed } from 'vue'
import { useSites } from '@/features/sharing/queries'
import { problemOf, useBackupStatus } from './backup'
import NoticeBanner from './NoticeBanner.vue'

/** Tells those who manage the workspace that backups fail or are missing, and that sites are paused. */
const { data: status } = useBackupStatus()
const problem = computed(() => problemOf(status.value))

const { data: sites } = useSites()
const paused = computed(() => sites.value?.flatMap((site) => (site.paused ? [site.name] : [])).join(', '))
</script>

<template>
  <NoticeBanner v-if="problem" section="backup" :text="problem" :state="JSON.stringify(status)" />
  <NoticeBanner v-if="paused" section="sites" :text="$t('sites.pausedNotice', { names: paused })" :state="paused" />
</template>
