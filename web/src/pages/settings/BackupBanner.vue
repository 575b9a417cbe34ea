<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue'
import { computed, ref } from 'vue'
import { RouterLink } from 'vue-router'
import { problemOf, useBackupStatus } from './backup'

/** Tells the owner that backups fail or are missing. Once hidden, it returns when their status changes. */
const { data: status } = useBackupStatus()
const problem = computed(() => problemOf(status.value))

const storageKey = 'nw-hidden-backup-notice'
const hidden = ref(localStorage.getItem(storageKey))
const current = computed(() => JSON.stringify(status.value))

function hide(): void {
  hidden.value = current.value
  localStorage.setItem(storageKey, current.value)
}
</script>

<template>
  <aside
    v-if="problem && hidden !== current"
    class="flex shrink-0 flex-wrap items-center justify-center gap-x-2 bg-warn-soft px-4 py-1.5 text-center text-s"
    :aria-label="$t('backup.notice')"
  >
    <TriangleAlert class="size-4 shrink-0 text-warn max-md:hidden" aria-hidden="true" />
    <span>{{ problem }}</span>
    <RouterLink
      to="/settings/workspace/backup"
      class="touch inline-flex items-center font-medium underline underline-offset-2"
    >
      {{ $t('backup.details') }}
    </RouterLink>
    <button type="button" class="touch font-medium underline underline-offset-2" @click="hide">
      {{ $t('backup.hide') }}
    </button>
  </aside>
</template>
